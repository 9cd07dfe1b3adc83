-- When a session ended whose own events are still archived, after the event of its end has aged out. Later stamps leave
-- such a session out, so without this its events would seem concurrent to all that came after them.
-- "if not exists", because H2 creates a table outside of the migration's transaction.
create table if not exists synod_archive_session_end (
    cluster  varchar(256) not null,
    process  varchar(256) not null,
    position bigint       not null,
    primary key (cluster, process)
);
