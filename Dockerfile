# Parley as one container, or as the workers of compose.yaml.
# Minor lines are named, so that their patches come.

FROM python:3.14-slim-trixie AS packages
COPY requirements-cluster.txt /
RUN python -m venv /opt/parley \
    && /opt/parley/bin/pip install --no-cache-dir --require-hashes --only-binary :all: -r /requirements-cluster.txt

FROM python:3.14-slim-trixie
ENV PATH=/opt/parley/bin:$PATH PYTHONUNBUFFERED=1 PYTHONDONTWRITEBYTECODE=1 PARLEY_STATIC_ROOT=/srv/static
# Without these, a PNG or GIF has empty boxes for all letters but Latin, Greek and Cyrillic ones.
# hadolint ignore=DL3008
RUN apt-get update \
    && apt-get install -y --no-install-recommends fonts-dejavu-core fonts-noto-core fonts-wqy-microhei \
    && rm -rf /var/lib/apt/lists/*
COPY --from=packages /opt/parley /opt/parley
WORKDIR /srv/parley
COPY manage.py ./
COPY protocols protocols
COPY docs docs
COPY templates templates
COPY static static
COPY playground playground
# Whoever runs it owns only the mount points of the archive and the data, whose owner a new volume inherits.
# The rest of the file system may be read-only.
RUN PARLEY_SECRET_KEY=only-to-collect DATABASE_URL=sqlite:////tmp/none \
    python manage.py collectstatic --noinput -v 0 \
    && python -m compileall -q protocols playground \
    && install -d -o 10001 -g 10001 /srv/static-archive /srv/parley/var
USER 10001:10001
EXPOSE 8000
STOPSIGNAL SIGTERM
# Without a proxy: Docker's client puts its http_proxy into every container.
HEALTHCHECK --interval=5s --timeout=3s --start-period=20s CMD \
    ["python", "-c", "import os, urllib.request as r; r.build_opener(r.ProxyHandler({})).open('http://localhost:%d/readyz' % int(os.getenv('PORT') or 8000), timeout=2)"]
CMD ["python", "-m", "playground.server", "--migrate", "--listen", "0.0.0.0"]
