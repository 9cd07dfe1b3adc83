create table if not exists synod_head (
    n bigint not null primary key
);

create table if not exists synod_log (
    n bigint not null primary key,
    mark bigint not null,
    at bigint not null,
    seen bigint not null,
    digest bigint not null,
    entries bytea not null
);

create table if not exists synod_snapshot (
    n bigint not null primary key,
    mark bigint not null,
    state bytea not null
);

create or replace function synod_append(bigint, bigint, bytea, bigint, bigint) returns void
    language plpgsql set search_path from current set lock_timeout = 2000 set enable_seqscan = off
as 'begin
    lock table synod_head in exclusive mode;
    insert into synod_log (n, mark, at, seen, digest, entries)
    select (select max(n) + 1 from synod_log), $1, extract(epoch from clock_timestamp()) * 1000000, s.n, $2, $3
    from synod_log s where s.n = $4 and s.mark = $5;
end';

insert into synod_log (n, mark, at, seen, digest, entries)
select 0, 0, 0, 0, 0, '' where not exists (select 1 from synod_log);
