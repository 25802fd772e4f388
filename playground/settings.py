"""Django's settings, safe both on one's own machine and on a public server.

Only environment variables make a difference between the two
(`infrastructure/config/environment.py`).
"""

from __future__ import annotations

from typing import Any

from django.core.exceptions import ImproperlyConfigured
from django.utils.csp import CSP

from playground.infrastructure.config.celery_broker import celery_broker
from playground.infrastructure.config.database import database
from playground.infrastructure.config.environment import read
from playground.infrastructure.config.folders import folders
from playground.infrastructure.config.redis_client import checked_redis_url
from playground.infrastructure.config.secret_key import secret_key

FOLDERS = folders()
BASE_DIR = FOLDERS.code
try:
    ENVIRONMENT = read()
    REDIS_URL = checked_redis_url(ENVIRONMENT.redis_url)
    if ENVIRONMENT.lab_workers:
        celery_broker(REDIS_URL)  # only to refuse now what Celery could not use later
    # The database holds rooms and short links.
    DATABASES: dict[str, Any] = {
        "default": database(ENVIRONMENT.database_url, FOLDERS.data / "parley.sqlite3")
    }
except ImproperlyConfigured as wrong:
    # Here, because workers read the settings while they import, and would print a traceback.
    raise SystemExit(f"Parley cannot start: {wrong}") from None

DEBUG = ENVIRONMENT.debug
SECRET_KEY = secret_key(ENVIRONMENT.secret_key, FOLDERS.data / "secret-key")
ALLOWED_HOSTS = ENVIRONMENT.hosts
BASE_URL = ENVIRONMENT.base_url

ROOT_URLCONF = "playground.urls"
ASGI_APPLICATION = "playground.asgi.application"
INSTALLED_APPS = [
    "playground",  # first, so that its `runserver` replaces Django's
    "django.contrib.staticfiles",
]

# No sessions, no accounts, no messages: nothing here sets a cookie. CsrfViewMiddleware sets none
# either until a form asks for a token; it stands here so that the first POST view is safe.
MIDDLEWARE = [
    "playground.infrastructure.monitoring.logs.log_requests",
    "playground.infrastructure.security.headers.same_origin_resources",
    "django.middleware.csp.ContentSecurityPolicyMiddleware",
    *(
        ["playground.features.pages.wrong_address.stop_endless_redirect"]
        if ENVIRONMENT.https
        else []
    ),
    "django.middleware.security.SecurityMiddleware",
    "playground.features.pages.framed.offer_new_tab",
    "django.middleware.clickjacking.XFrameOptionsMiddleware",
    "whitenoise.middleware.WhiteNoiseMiddleware",
    # Compression gives a page's secrets away by its length (BREACH); these pages have none.
    "django.middleware.gzip.GZipMiddleware",
    "playground.features.pages.wrong_address.HostCheck",
    "django.middleware.csrf.CsrfViewMiddleware",
]

DEFAULT_AUTO_FIELD = "django.db.models.BigAutoField"
LAB_WORKERS = ENVIRONMENT.lab_workers
METRICS_TOKEN = ENVIRONMENT.metrics_token
ROOM_HOURS = ENVIRONMENT.room_hours
RESULTS_DAYS = ENVIRONMENT.results_days

TEMPLATES = [
    {
        "BACKEND": "django.template.backends.django.DjangoTemplates",
        "DIRS": [FOLDERS.files / "templates"],
        "OPTIONS": {
            "builtins": [
                "playground.infrastructure.static_files.bundles",
                "playground.features.pages.public_origin",
                "playground.features.pages.site_links",
            ],
            "context_processors": ["playground.features.pages.public_origin.origin_context"],
        },
    }
]

# Rendered parts of pages; whole pages are in `page_cache.py`. Links can give a form's field
# any number of values, so fields have their own cache and cannot displace a protocol's fragments.
IN_MEMORY = "django.core.cache.backends.locmem.LocMemCache"
NOT_CACHED = "django.core.cache.backends.dummy.DummyCache"
CACHES = {
    name: {
        "BACKEND": NOT_CACHED if DEBUG else IN_MEMORY,
        "LOCATION": name,
        "OPTIONS": {"MAX_ENTRIES": 3_000},
    }
    for name in ("default", "template_fragments", "form_fields")
}

STATIC_URL = "/static/"
STATIC_ROOT = ENVIRONMENT.static_root or str(FOLDERS.data / "static")
STATIC_ARCHIVE = ENVIRONMENT.static_archive
STATICFILES_DIRS = [FOLDERS.files / "static"]
# All are in that folder. In a wheel it lies inside the app, where another finder would look too.
STATICFILES_FINDERS = ["django.contrib.staticfiles.finders.FileSystemFinder"]
HASHED = "playground.infrastructure.static_files.static_names.HashedModules"
PLAIN = "django.contrib.staticfiles.storage.StaticFilesStorage"
STORAGES = {"staticfiles": {"BACKEND": PLAIN if DEBUG else HASHED}}
# By default WhiteNoise would look for a bundle's name without its hash, which no file has.
WHITENOISE_IMMUTABLE_FILE_TEST = r"\.[0-9a-f]{12}\.[\w.]+$"
WHITENOISE_ALLOW_ALL_ORIGINS = False  # same-origin only, as every other response

CSRF_FAILURE_VIEW = "playground.features.pages.errors.forbidden"
CSRF_COOKIE_SECURE = ENVIRONMENT.https
X_FRAME_OPTIONS = "DENY"
SECURE_CONTENT_TYPE_NOSNIFF = True
SECURE_REFERRER_POLICY = "same-origin"
SECURE_CROSS_ORIGIN_OPENER_POLICY = "same-origin"
SECURE_SSL_REDIRECT = ENVIRONMENT.https
# The first are asked inside, without TLS. The page about a wrong setting needs its styles.
SECURE_REDIRECT_EXEMPT = [r"^(healthz|readyz|metrics)$", r"^static/"]
SECURE_HSTS_SECONDS = 2 * 365 * 24 * 3600 if ENVIRONMENT.https else 0
SECURE_HSTS_INCLUDE_SUBDOMAINS = ENVIRONMENT.hsts in {"subdomains", "preload"}
SECURE_HSTS_PRELOAD = ENVIRONMENT.hsts == "preload"

SECURE_CSP: dict[str, list[str]] = {
    "default-src": [CSP.NONE],
    "script-src": [CSP.SELF],
    "style-src": [CSP.SELF],
    "img-src": [CSP.SELF, "data:"],
    "connect-src": [CSP.SELF],
    "font-src": [CSP.SELF],
    "base-uri": [CSP.NONE],
    "form-action": [CSP.SELF],
    "frame-ancestors": [CSP.NONE],
}

USE_I18N = False
USE_TZ = True
TIME_ZONE = "UTC"

# One line per record on standard error, where a supervisor or a terminal collects it.
LOG_JSON = ENVIRONMENT.log == "json"
LOGGING = {
    "version": 1,
    "disable_existing_loggers": False,
    "formatters": {
        "line": {
            "()": "playground.infrastructure.monitoring.logs.TextLines",
            "fmt": "{asctime} {levelname} {name}: {message}",
            "style": "{",
        },
        "json": {"()": "playground.infrastructure.monitoring.logs.JsonLines"},
    },
    "filters": {
        "cancellations": {"()": "playground.infrastructure.monitoring.logs.WithoutCancellations"}
    },
    "handlers": {
        "stderr": {"class": "logging.StreamHandler", "formatter": "json" if LOG_JSON else "line"}
    },
    "root": {"handlers": ["stderr"], "level": ENVIRONMENT.log_level},
    "loggers": {
        # Django's own handlers would print a second copy, or mail it.
        "django": {"handlers": [], "level": "NOTSET", "propagate": True},
        # A stranger's bad link is answered on the page; a line each would let anybody fill the
        # log, or hide something in it. A host name that is missing is logged once.
        "django.request": {"level": "ERROR"},
        "django.security": {"level": "CRITICAL"},
        # Every request a line is noise at a desk.
        "parley.requests": {"level": "INFO" if LOG_JSON else "WARNING"},
        "django.channels.server": {"level": "WARNING"},
        "daphne": {"level": "WARNING"},
        "asyncio": {"level": "WARNING", "filters": ["cancellations"]},
    },
}
