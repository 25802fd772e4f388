#!/bin/sh
# Backs up or restores Parley's database. It succeeds completely, or fails and changes nothing.
#
# It reads no address. `parley backup` and `parley restore` do that, and then run this script with a
# path, or with --libpq and the variables LIBPQ_CONNINFO, LIBPQ_SERVICE and PGPASSWORD.
# The exit status is 2 if it refuses its arguments, and 1 after any other failure.
set -eu

usage="usage: database.sh backup|backup-links|restore DATABASE FILE
DATABASE is the word docker, or the path of a SQLite file.
For an address, export it as DATABASE_URL and type: parley backup|backup-links|restore FILE"

die() { printf '%s\n' "$*" >&2; exit 1; }
refuse() { printf '%s\n' "$*" >&2; exit 2; }

# The shell would pass on the status of the program that has failed, such as psql's 3.
finish() {
    status=$?
    [ -z "$scratch" ] || rm -rf "$scratch"
    [ "$status" = 0 ] || exit 1
}

absolute() {
    case $1 in
    /*) printf '%s\n' "$1" ;;
    *) printf '%s\n' "$PWD/$1" ;;
    esac
}

# No message quotes such a word: it may hold a password.
looks_like_address() {
    case $1 in
    /*) return 1 ;;
    *:/* | *:*@* | *[Pp][Aa][Ss][Ss][Ww][Oo][Rr][Dd]*=*) return 0 ;;
    *) return 1 ;;
    esac
}

# --- PostgreSQL --------------------------------------------------------------------------------

# Runs pg_dump or psql on the database.
client() {
    if [ "$database" = docker ]; then
        docker compose exec -T postgres "$@" -U parley -d parley
    elif [ -n "${LIBPQ_SERVICE:-}" ]; then
        printf '[parley]\n%s' "$LIBPQ_SERVICE" >"$scratch/service"
        PGSERVICEFILE=$scratch/service PGSERVICE=parley "$@" -d "$LIBPQ_CONNINFO"
    else
        "$@" -d "$LIBPQ_CONNINFO"
    fi
}

has_rows_of() { grep -q "^-- Data for Name: $1;" "$copy"; }

creates_tables() { grep -q '^CREATE TABLE ' "$copy"; }

# psql cannot tell a dump that was cut from a whole one, and would commit the part it got.
check_dump() {
    tail -n 8 "$copy" | grep -qx -e '-- PostgreSQL database dump complete' ||
        die "This is not a complete dump of PostgreSQL. Nothing was changed."
    if grep -q '^\\connect ' "$copy"; then
        die "This dump switches databases, which no transaction can undo. Nothing was changed."
    fi
    if creates_tables; then
        has_rows_of playground_room && has_rows_of django_migrations
    else
        has_rows_of playground_shortlink
    fi || die "This dump does not hold Parley's data. Nothing was changed."
}

dump_postgres() {
    client pg_dump --no-owner --no-acl "$@" >"$copy"
    check_dump
}

# Prints the dump without what only its own server accepts: roles, privileges, tablespaces, comments
# on objects of an administrator, and a setting of PostgreSQL 17. Dumps of 1.2.0 and of a plain
# pg_dump have them. Rows, strings and bodies of functions pass unchanged, whatever they look like.
portable_dump() {
    cat >"$scratch/portable.sed" <<'SED'
/^COPY .* FROM stdin;$/,/^\\\.$/b
/^--/b
/^    AS \$[_X]*\$/{
:function
/\$[_X]*\$;$/b
N
b function
}
:quotation
/^([^'"]|'[^']*'|"[^"]*")*$/!{
N
b quotation
}
/^ALTER [A-Z ]+ ([^'"]|"[^"]*")* OWNER TO ([^ "]+|("[^"]*")+);$/d
/^(GRANT|REVOKE|ALTER DEFAULT PRIVILEGES|(RE)?SET SESSION AUTHORIZATION)( .*)?;$/d
/^(SET default_tablespace =|COMMENT ON SCHEMA public|COMMENT ON EXTENSION) .*;$/d
s/^SET (transaction_timeout) = 0;$/SELECT set_config(name, '0', false) FROM pg_settings WHERE name = '\1';/
SED
    LC_ALL=C sed -E -f "$scratch/portable.sed" "$copy"
}

# Prints SQL that chooses the owner of the restored tables. If an administrator restores them, they
# must still belong to Parley's role: their present owner, or else that of the database.
choose_owner() {
    cat <<'SQL'
SELECT coalesce(
    (SELECT tableowner FROM pg_tables WHERE schemaname = current_schema()
        AND tablename = 'playground_room' AND pg_has_role(tableowner, 'USAGE')),
    (SELECT pg_get_userbyid(datdba) FROM pg_database
        WHERE datname = current_database() AND current_setting('is_superuser') = 'on'),
    current_user
) AS owner \gset
SQL
}

# Prints SQL that gives the tables to that owner, and fails if Parley would not find them.
set_owner() {
    cat <<'SQL'
RESET search_path;
DO $$ BEGIN
    IF to_regclass('playground_room') IS NULL THEN
        RAISE 'The backup has its tables in a schema that is not in the search_path.';
    END IF;
END $$;
SELECT format('ALTER TABLE %I OWNER TO %I', tablename, :'owner') FROM pg_tables
WHERE schemaname = current_schema()
    AND (starts_with(tablename, 'playground_') OR tablename = 'django_migrations') \gexec
SQL
}

# Prints SQL that drops Parley's tables. A dump does not drop those that a later release has added.
drop_tables() {
    cat <<'SQL'
SET client_min_messages = warning;
SELECT format('DROP TABLE %I CASCADE', tablename) FROM pg_tables
WHERE schemaname = current_schema() AND starts_with(tablename, 'playground_') \gexec
SQL
}

restore_postgres() {
    check_dump
    # COMMIT is the last thing sent, so nothing changes if the input ends early.
    {
        echo 'BEGIN;'
        if creates_tables; then
            choose_owner
            drop_tables
            portable_dump
            set_owner
        else
            portable_dump
        fi
        printf "\nCOMMIT;\nSELECT 'committed';\n"
    } | client psql --no-psqlrc --quiet -At -v ON_ERROR_STOP=1 >"$scratch/output"
    [ "$(tail -n 1 "$scratch/output")" = committed ] || die "PostgreSQL did not confirm the restore."
}

# --- SQLite ------------------------------------------------------------------------------------

# Runs in the scratch folder, so that no path has to be quoted for sqlite3.
sqlite() { (cd "$scratch" && sqlite3 -init /dev/null -batch -bail -cmd '.timeout 10000' "$@"); }

check_sqlite() {
    page_bytes=$(sqlite copy 'PRAGMA page_size')
    # The integrity check can miss a cut within the last page.
    if [ $(($(wc -c <"$copy") % page_bytes)) != 0 ] ||
        [ "$(sqlite copy 'PRAGMA integrity_check')" != ok ]; then
        die "This is not a complete SQLite database. Nothing was changed."
    fi
    [ -n "$(sqlite copy "SELECT name FROM sqlite_master WHERE name = 'playground_room'")" ] ||
        die "This database does not hold Parley's data. Nothing was changed."
}

dump_sqlite() {
    [ -f "$database" ] || die "There is no database $(absolute "$database")."
    sqlite "$(absolute "$database")" '.backup copy'
    check_sqlite
}

restore_sqlite() {
    check_sqlite
    target=$(absolute "$database")
    if [ -s "$target" ]; then is_new=''; else is_new=yes; fi
    mkdir -p "${target%/*}/"
    sqlite "$target" '.restore copy'
    if [ -n "$is_new" ]; then
        printf '%s\n' "Created a new database: $target" \
            "There was none at this path. If Parley uses another file, that one is unchanged."
    fi
}

# --- The commands ------------------------------------------------------------------------------

if [ $# != 3 ] || [ -z "$2" ] || [ -z "$3" ]; then refuse "$usage"; fi
action=$1 database=$2 file=$(absolute "$3")
case $action in backup | backup-links | restore) ;; *) refuse "$usage" ;; esac
case $database in docker | --libpq) kind=postgres ;; *) kind=sqlite ;; esac
if [ "$database" = DATABASE_URL ] || { [ ! -f "$database" ] && looks_like_address "$database"; }; then
    refuse "This script reads no address. Export it as DATABASE_URL and type: parley $action FILE"
fi
if looks_like_address "$3" && [ ! -f "$file" ]; then
    if [ "$action" = restore ] || [ ! -d "${file%/*}/" ]; then
        refuse "FILE looks like an address. It must be the path of the backup."
    fi
fi
[ ! -d "$file" ] || refuse "$file is a folder."
[ ! "$file" -ef "$database" ] || refuse "$file is the database itself."
[ "$action-$kind" != backup-links-sqlite ] || refuse "backup-links needs PostgreSQL."

# The path behind all symbolic links. A link that leads nowhere may mean that a disk is not mounted.
if [ -L "$file" ] && [ ! -e "$file" ]; then refuse "The link $file leads to no file."; fi
if [ -L "$file" ] && [ -f "$file" ]; then real=$(readlink -f "$file") || exit 1; else real=$file; fi
[ ! -s "$real-wal" ] || refuse "$file is a database in use: a part of its data is in $real-wal."

if [ "$action" = restore ]; then
    way=read
elif [ "$file" -ef /dev/fd/1 ]; then
    way=output
elif [ -p "$file" ]; then
    way=pipe
elif [ -f "$real" ] || [ ! -e "$file" ]; then
    way=replace
else
    refuse "$file is neither a file nor a pipe."
fi

scratch=''
trap finish EXIT
# The pipe is opened first, so that its reader does not wait for ever if the backup fails.
if [ "$way" = pipe ]; then exec 3>"$file"; fi
trap 'exit 1' HUP INT TERM
# A new backup is written beside the old one, because only there does mv replace it in one step.
if [ "$way" = replace ]; then scratch=$(mktemp -d "$real.XXXXXX"); else scratch=$(mktemp -d); fi
copy=$scratch/copy

case $action-$kind in
backup-postgres) dump_postgres --clean --if-exists ;;
backup-links-postgres) dump_postgres --data-only --inserts --on-conflict-do-nothing -t playground_shortlink ;;
backup-sqlite) dump_sqlite ;;
restore-*)
    cat "$file" >"$copy"
    "restore_$kind"
    ;;
esac

case $way in
read) echo "Restored $file" ;;
output) cat "$copy" ;; # a message would become a part of the backup
pipe)
    cat "$copy" >&3 || die "The reader of $file did not take the whole backup."
    echo "Wrote $file"
    ;;
replace)
    chmod 600 "$copy"
    sync "$copy"
    mv -f "$copy" "$real"
    echo "Wrote $file"
    ;;
esac
