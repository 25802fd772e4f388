# Parley for a school: two workers behind nginx, and one for long work, with PostgreSQL and Redis.
#   cp deploy/example.env .env      and fill it in
#   docker compose up -d --build --wait
# Nothing runs as root, only the rooms and the archive of static files are written to a disk, and
# nothing but nginx can be reached from outside or reach anything there.

name: parley

x-careful: &careful
  restart: unless-stopped
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  logging:
    driver: local
    options: {max-size: 10m, max-file: "3"}

x-parley: &parley
  <<: *careful
  image: parley
  pull_policy: never  # migrate builds it
  init: true
  tmpfs: [/tmp]
  environment:
    PARLEY_BASE_URL: ${PARLEY_BASE_URL:?the address people type}
    PARLEY_HOSTS: localhost,worker1,worker2
    PARLEY_HSTS: ${PARLEY_HSTS:-}
    PARLEY_SECRET_KEY: ${PARLEY_SECRET_KEY:?openssl rand -hex 32}
    PARLEY_PROXY: 172.30.77.10
    PARLEY_METRICS_TOKEN: ${PARLEY_METRICS_TOKEN:-}
    PARLEY_ROOM_HOURS: ${PARLEY_ROOM_HOURS:-24}
    PARLEY_RESULTS_DAYS: ${PARLEY_RESULTS_DAYS:-180}
    PARLEY_LOG: json
    PARLEY_LAB: workers
    PARLEY_STATIC_ARCHIVE: /srv/static-archive
    DATABASE_URL: postgres://parley@postgres/parley
    PGPASSWORD: ${POSTGRES_PASSWORD:?openssl rand -hex 32}  # in the address it would need escapes
    REDIS_URL: redis://redis:6379/0

x-worker: &worker
  <<: *parley
  # Without the image's --migrate, so that a worker also starts while the database is away.
  command: [python, -m, playground.server, --listen, "0.0.0.0:8000"]
  stop_grace_period: 10s  # everybody is sent to the other worker first
  volumes: ["static-archive:/srv/static-archive"]
  depends_on:
    migrate: {condition: service_completed_successfully}
    redis: {condition: service_started}

services:
  worker1:
    <<: *worker
    networks: {back: {ipv4_address: 172.30.77.11}}

  worker2:
    <<: *worker
    networks: {back: {ipv4_address: 172.30.77.12}}

  lab:  # searches and measurements, in processes of their own; several: --scale lab=2
    <<: *parley
    command: [python, -m, playground.lab.worker]
    healthcheck: {disable: true}
    stop_grace_period: 10s
    cpu_shares: 128  # an eighth of a worker's, where there is not enough for both
    depends_on:
      redis: {condition: service_started}
    networks: [back]

  migrate:
    <<: *parley
    build: .  # only here: builds of one tag at the same time can fail
    command: [python, manage.py, migrate, --noinput]
    healthcheck: {disable: true}
    restart: "no"
    depends_on:
      postgres: {condition: service_healthy}
    networks: [back]

  proxy:
    <<: *careful
    image: nginxinc/nginx-unprivileged:1.30-alpine
    entrypoint: [/bin/sh, -c]
    command:
      - >-
        envsubst '$$LISTEN $$WORKER_1 $$WORKER_2 $$FOLDER $$OUTER $$SCHEME'
        < /etc/parley/nginx.conf.template > /tmp/nginx.conf
        && exec nginx -e stderr -c /tmp/nginx.conf -g 'daemon off;'
    environment:
      LISTEN: "8080"
      WORKER_1: 172.30.77.11:8000
      WORKER_2: 172.30.77.12:8000
      FOLDER: /tmp
      OUTER: ${PARLEY_OUTER_PROXY:-192.0.2.1}
      SCHEME: ${PARLEY_SCHEME:-http}
    volumes: ["./deploy/nginx.conf.template:/etc/parley/nginx.conf.template:ro"]
    tmpfs: [/tmp]
    ports: ["${PARLEY_PORT:-8080}:8080"]
    healthcheck:
      # The port speaks https if nginx has a certificate, and that does not name 127.0.0.1.
      # -Y off ignores http_proxy, which Docker's client puts into every container.
      test:
        - CMD-SHELL
        - >-
          wget -q -Y off -O /dev/null http://127.0.0.1:8080/readyz
          || wget -q -Y off -O /dev/null --no-check-certificate https://127.0.0.1:8080/readyz
      interval: 5s
      timeout: 3s
      start_period: 20s
    depends_on:
      worker1: {condition: service_healthy}
      worker2: {condition: service_healthy}
    networks:
      front: {}
      back: {ipv4_address: 172.30.77.10}

  postgres:
    <<: *careful
    image: postgres:17-alpine
    user: postgres
    environment:
      POSTGRES_USER: parley
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?openssl rand -hex 32}
      POSTGRES_DB: parley
    volumes: ["rooms:/var/lib/postgresql/data"]
    tmpfs: [/tmp, /run/postgresql]
    healthcheck:
      test: [CMD, pg_isready, -U, parley, -d, parley]
      interval: 3s
      timeout: 3s
      start_period: 30s
    networks: [back]

  redis:
    <<: *careful
    image: redis:7.2-alpine
    user: redis
    command: [redis-server, --save, "", --appendonly, "no", --maxmemory, 64mb]
    tmpfs: [/data]
    healthcheck:
      test: [CMD, redis-cli, ping]
      interval: 5s
      timeout: 3s
    networks: [back]

volumes:
  rooms:
  static-archive:

networks:
  front:
    ipam: {config: [{subnet: 172.30.78.0/24}]}
  back:
    internal: true  # no way out: nothing here needs the internet
    # Containers without a fixed address get theirs from ip_range, so they cannot take a fixed one.
    ipam: {config: [{subnet: 172.30.77.0/24, ip_range: 172.30.77.128/25}]}
