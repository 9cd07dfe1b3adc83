CREATE TABLE public.synod_archive_event (
    cluster character varying(256) NOT NULL,
    topic character varying(256) NOT NULL,
    sequence bigint NOT NULL,
    process character varying(256) NOT NULL,
    number bigint NOT NULL,
    "position" bigint NOT NULL,
    type character varying(256) NOT NULL,
    event_key character varying(1000),
    data character varying NOT NULL,
    lamport bigint NOT NULL,
    vector character varying NOT NULL,
    causes character varying NOT NULL,
    published_at timestamp(6) with time zone NOT NULL,
    published_nanos integer NOT NULL
);
CREATE TABLE public.synod_archive_progress (
    cluster character varying(256) NOT NULL,
    "position" bigint NOT NULL,
    round bigint NOT NULL,
    node integer NOT NULL,
    disks character varying
);
CREATE TABLE public.synod_archive_schema (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);
CREATE TABLE public.synod_journal_batch (
    cluster character varying(256) NOT NULL,
    node integer NOT NULL,
    number bigint NOT NULL,
    snapshot uuid,
    records integer NOT NULL,
    checksum integer NOT NULL,
    bytes bytea NOT NULL
);
ALTER TABLE ONLY public.synod_journal_batch ALTER COLUMN bytes SET STORAGE EXTERNAL;
CREATE TABLE public.synod_journal_node (
    cluster character varying(256) NOT NULL,
    node integer NOT NULL,
    format integer NOT NULL,
    disk bigint NOT NULL,
    owner bigint NOT NULL,
    batch bigint NOT NULL
)
WITH (fillfactor='10');
CREATE TABLE public.synod_journal_schema (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);
CREATE TABLE public.synod_journal_snapshot (
    id uuid NOT NULL,
    cluster character varying(256) NOT NULL,
    node integer NOT NULL,
    through bigint NOT NULL,
    length integer NOT NULL,
    checksum integer NOT NULL
);
CREATE TABLE public.synod_journal_snapshot_part (
    snapshot uuid NOT NULL,
    part integer NOT NULL,
    bytes bytea NOT NULL
);
ALTER TABLE ONLY public.synod_journal_snapshot_part ALTER COLUMN bytes SET STORAGE EXTERNAL;
CREATE TABLE public.synod_journal_timeline (
    cluster character varying(256) NOT NULL,
    node integer NOT NULL,
    disk bigint NOT NULL,
    timeline bigint NOT NULL
);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.members', 1, 'synod', 1, 2, 'president.changed', '1', '{"president":1,"ballot":{"round":1,"node":1}}', 1, 'synod=1', '', '2027-01-08 19:01:24.746106+00', 550);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.sessions', 1, 'synod', 2, 5, 'session.opened', 'shop@5', '{"id":"shop@5","process":"shop","ttl":"1h","metadata":{"host":"Köln-shop"},"openedPosition":5,"openedAt":"2027-01-08T19:01:25.459Z","holds":[],"candidacies":[]}', 2, 'synod=2', '', '2027-01-08 19:01:25.459+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.sessions', 2, 'synod', 3, 6, 'session.opened', 'mailer@6', '{"id":"mailer@6","process":"mailer","ttl":"1h","metadata":{"host":"Köln-mailer"},"openedPosition":6,"openedAt":"2027-01-08T19:01:25.604Z","holds":[],"candidacies":[]}', 3, 'synod=3', '', '2027-01-08 19:01:25.604+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.sessions', 3, 'synod', 4, 7, 'session.opened', 'gone@7', '{"id":"gone@7","process":"gone","ttl":"1h","metadata":{"host":"Köln-gone"},"openedPosition":7,"openedAt":"2027-01-08T19:01:25.660Z","holds":[],"candidacies":[]}', 4, 'synod=4', '', '2027-01-08 19:01:25.66+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.locks', 1, 'synod', 5, 8, 'lock.granted', 'ledger', '{"lock":"ledger","hold":"first","session":"shop@5","mode":"exclusive","state":"held","fencingToken":8,"grantedPosition":8,"grantedAt":"2027-01-08T19:01:25.721Z"}', 5, 'synod=5', '', '2027-01-08 19:01:25.721+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.locks', 2, 'synod', 6, 9, 'lock.awaited', 'ledger', '{"lock":"ledger","hold":"second","session":"mailer@6","mode":"exclusive","state":"waiting","queuePosition":1}', 6, 'synod=6', '', '2027-01-08 19:01:25.801+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.locks', 3, 'synod', 7, 10, 'lock.granted', 'account-1', '{"lock":"account-1","hold":"transfer","session":"shop@5","mode":"exclusive","state":"held","fencingToken":10,"grantedPosition":10,"grantedAt":"2027-01-08T19:01:25.918Z"}', 7, 'synod=7', '', '2027-01-08 19:01:25.918+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.locks', 4, 'synod', 8, 10, 'lock.granted', 'account-2', '{"lock":"account-2","hold":"transfer","session":"shop@5","mode":"exclusive","state":"held","fencingToken":10,"grantedPosition":10,"grantedAt":"2027-01-08T19:01:25.918Z"}', 8, 'synod=8', '', '2027-01-08 19:01:25.918+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.sessions', 4, 'synod', 9, 11, 'session.opened', 'script@11', '{"id":"script@11","process":"script","ttl":"1h","metadata":{},"openedPosition":11,"openedAt":"2027-01-08T19:01:26.041Z","holds":[],"candidacies":[]}', 9, 'synod=9', '', '2027-01-08 19:01:26.041+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.locks', 5, 'synod', 10, 11, 'lock.granted', 'alone', '{"lock":"alone","hold":"own","session":"script@11","mode":"exclusive","state":"held","fencingToken":11,"grantedPosition":11,"grantedAt":"2027-01-08T19:01:26.041Z"}', 10, 'synod=10', '', '2027-01-08 19:01:26.041+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.elections', 1, 'synod', 11, 12, 'candidate.entered', 'scheduler', '{"election":"scheduler","candidate":"shop","session":"shop@5","value":"http://shop","priority":0,"state":"candidate","term":null}', 11, 'synod=11', '', '2027-01-08 19:01:26.099+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.elections', 2, 'synod', 12, 12, 'leader.elected', 'scheduler', '{"election":"scheduler","candidate":"shop","session":"shop@5","value":"http://shop","priority":0,"state":"leader","term":12}', 12, 'synod=12', '', '2027-01-08 19:01:26.099+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.elections', 3, 'synod', 13, 13, 'candidate.entered', 'scheduler', '{"election":"scheduler","candidate":"mailer","session":"mailer@6","value":"","priority":-3,"state":"candidate","term":null}', 13, 'synod=13', '', '2027-01-08 19:01:26.166+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.locks', 6, 'synod', 14, 14, 'lock.granted', 'catalog', '{"lock":"catalog","hold":"one","session":"shop@5","mode":"shared","state":"held","fencingToken":14,"grantedPosition":14,"grantedAt":"2027-01-08T19:01:26.223Z"}', 14, 'synod=14', '', '2027-01-08 19:01:26.223+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.locks', 7, 'synod', 15, 15, 'lock.granted', 'catalog', '{"lock":"catalog","hold":"two","session":"mailer@6","mode":"shared","state":"held","fencingToken":15,"grantedPosition":15,"grantedAt":"2027-01-08T19:01:26.269Z"}', 15, 'synod=15', '', '2027-01-08 19:01:26.269+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.locks', 8, 'synod', 16, 16, 'lock.granted', 'printers', '{"lock":"printers","hold":"one","session":"shop@5","mode":"permit","state":"held","fencingToken":16,"grantedPosition":16,"grantedAt":"2027-01-08T19:01:26.379Z"}', 16, 'synod=16', '', '2027-01-08 19:01:26.379+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'orders', 1, 'shop@5', 1, 17, 'placed', 'order-7', '{"price":"7 €"}', 1, 'shop@5=1', '', '2027-01-08 19:01:26.434+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'orders', 2, 'mailer@6', 1, 18, 'mailed', NULL, '1', 2, 'mailer@6=1,shop@5=1', 'shop@5:1', '2027-01-08 19:01:26.484+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'orders', 3, 'gone@7', 1, 19, 'paid', 'order-7', '[]', 1, 'gone@7=1', '', '2027-01-08 19:01:26.517+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.runs', 1, 'synod', 17, 23, 'run.claimed', 'billing', '{"job":"billing","firing":"2026-01-01T01:00:00Z","state":"claimed","runner":"shop","session":"shop@5","attempt":1,"maxAttempts":3,"fencingToken":23,"claimedPosition":23,"claimedAt":"2027-01-08T19:01:26.676Z","finishedPosition":null,"finishedAt":null,"detail":null}', 17, 'shop@5=1,synod=17', '', '2027-01-08 19:01:26.676+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.runs', 2, 'synod', 18, 24, 'run.finished', 'billing', '{"job":"billing","firing":"2026-01-01T01:00:00Z","state":"succeeded","runner":"shop","session":"shop@5","attempt":1,"maxAttempts":3,"fencingToken":23,"claimedPosition":23,"claimedAt":"2027-01-08T19:01:26.676Z","finishedPosition":24,"finishedAt":"2027-01-08T19:01:26.758Z","detail":"42 bills"}', 18, 'shop@5=1,synod=18', '', '2027-01-08 19:01:26.758+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.runs', 3, 'synod', 19, 25, 'run.claimed', 'billing', '{"job":"billing","firing":"2026-01-01T02:00:00Z","state":"claimed","runner":"shop","session":"shop@5","attempt":1,"maxAttempts":3,"fencingToken":25,"claimedPosition":25,"claimedAt":"2027-01-08T19:01:26.797Z","finishedPosition":null,"finishedAt":null,"detail":null}', 19, 'shop@5=1,synod=19', '', '2027-01-08 19:01:26.797+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.runs', 4, 'synod', 20, 26, 'run.finished', 'billing', '{"job":"billing","firing":"2026-01-01T02:00:00Z","state":"failed","runner":"shop","session":"shop@5","attempt":1,"maxAttempts":3,"fencingToken":25,"claimedPosition":25,"claimedAt":"2027-01-08T19:01:26.797Z","finishedPosition":26,"finishedAt":"2027-01-08T19:01:26.824Z","detail":"42 bills"}', 20, 'shop@5=1,synod=20', '', '2027-01-08 19:01:26.824+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.runs', 5, 'synod', 21, 27, 'run.claimed', 'billing', '{"job":"billing","firing":"2026-01-01T03:00:00Z","state":"claimed","runner":"shop","session":"shop@5","attempt":1,"maxAttempts":3,"fencingToken":27,"claimedPosition":27,"claimedAt":"2027-01-08T19:01:26.862Z","finishedPosition":null,"finishedAt":null,"detail":null}', 21, 'shop@5=1,synod=21', '', '2027-01-08 19:01:26.862+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.runs', 6, 'synod', 22, 28, 'run.claimed', 'sweep', '{"job":"sweep","firing":"2026-01-01T01:00:00Z","state":"claimed","runner":"gone","session":"gone@7","attempt":1,"maxAttempts":3,"fencingToken":28,"claimedPosition":28,"claimedAt":"2027-01-08T19:01:26.888Z","finishedPosition":null,"finishedAt":null,"detail":null}', 22, 'gone@7=2,synod=22', '', '2027-01-08 19:01:26.888+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.runs', 7, 'synod', 23, 29, 'job.paused', 'sweep', '{"job":"sweep","by":"shop","reason":"no broom"}', 23, 'synod=23', '', '2027-01-08 19:01:26.93+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.locks', 9, 'synod', 24, 30, 'lock.granted', 'left', '{"lock":"left","hold":"a","session":"gone@7","mode":"exclusive","state":"held","fencingToken":30,"grantedPosition":30,"grantedAt":"2027-01-08T19:01:26.969Z"}', 24, 'gone@7=2,synod=24', '', '2027-01-08 19:01:26.969+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.elections', 4, 'synod', 25, 31, 'candidate.entered', 'left', '{"election":"left","candidate":"a","session":"gone@7","value":"","priority":0,"state":"candidate","term":null}', 25, 'gone@7=2,synod=25', '', '2027-01-08 19:01:27.005+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.elections', 5, 'synod', 26, 31, 'leader.elected', 'left', '{"election":"left","candidate":"a","session":"gone@7","value":"","priority":0,"state":"leader","term":31}', 26, 'gone@7=2,synod=26', '', '2027-01-08 19:01:27.005+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.sessions', 5, 'synod', 27, 32, 'session.closed', 'gone@7', '{"id":"gone@7","process":"gone","ttl":"1h","metadata":{"host":"Köln-gone"},"openedPosition":7,"openedAt":"2027-01-08T19:01:25.660Z","holds":[],"candidacies":[]}', 27, 'gone@7=2,synod=27', '', '2027-01-08 19:01:27.032+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.locks', 10, 'synod', 28, 32, 'lock.released', 'left', '{"lock":"left","hold":"a","session":"gone@7","mode":"exclusive","state":"ended","fencingToken":30,"grantedPosition":30,"grantedAt":"2027-01-08T19:01:26.969Z"}', 28, 'gone@7=2,synod=28', '', '2027-01-08 19:01:27.032+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.elections', 6, 'synod', 29, 32, 'leader.revoked', 'left', '{"election":"left","candidate":"a","session":"gone@7","value":"","priority":0,"state":"candidate","term":31}', 29, 'gone@7=2,synod=29', '', '2027-01-08 19:01:27.032+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.elections', 7, 'synod', 30, 32, 'candidate.withdrawn', 'left', '{"election":"left","candidate":"a","session":"gone@7","value":"","priority":0,"state":"withdrawn","term":31,"context":"lamport=2;gone@7=2"}', 30, 'gone@7=2,synod=30', '', '2027-01-08 19:01:27.032+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.runs', 8, 'synod', 31, 32, 'run.abandoned', 'sweep', '{"job":"sweep","firing":"2026-01-01T01:00:00Z","state":"abandoned","runner":"gone","session":"gone@7","attempt":1,"maxAttempts":3,"fencingToken":28,"claimedPosition":28,"claimedAt":"2027-01-08T19:01:26.888Z","finishedPosition":32,"finishedAt":"2027-01-08T19:01:27.032Z","detail":null}', 31, 'gone@7=2,synod=31', '', '2027-01-08 19:01:27.032+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.locks', 11, 'synod', 32, 33, 'lock.granted', 'stuck', '{"lock":"stuck","hold":"a","session":"shop@5","mode":"exclusive","state":"held","fencingToken":33,"grantedPosition":33,"grantedAt":"2027-01-08T19:01:27.077Z"}', 32, 'shop@5=1,synod=32', '', '2027-01-08 19:01:27.077+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.locks', 12, 'synod', 33, 34, 'lock.broken', 'stuck', '{"lock":"stuck","hold":"a","session":"shop@5","mode":"exclusive","state":"ended","fencingToken":33,"grantedPosition":33,"grantedAt":"2027-01-08T19:01:27.077Z","by":"shop","reason":"it hangs"}', 33, 'synod=33', '', '2027-01-08 19:01:27.139+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.locks', 13, 'synod', 34, 35, 'lock.granted', 'used', '{"lock":"used","hold":"a","session":"shop@5","mode":"exclusive","state":"held","fencingToken":35,"grantedPosition":35,"grantedAt":"2027-01-08T19:01:27.190Z"}', 34, 'shop@5=1,synod=34', '', '2027-01-08 19:01:27.19+00', 0);
INSERT INTO public.synod_archive_event VALUES ('golden', 'synod.locks', 14, 'synod', 35, 36, 'lock.released', 'used', '{"lock":"used","hold":"a","session":"shop@5","mode":"exclusive","state":"ended","fencingToken":35,"grantedPosition":35,"grantedAt":"2027-01-08T19:01:27.190Z"}', 35, 'shop@5=1,synod=35', '', '2027-01-08 19:01:27.222+00', 0);
INSERT INTO public.synod_archive_progress VALUES ('golden', 36, 1, 1, '1=413ebf560924fa5');
INSERT INTO public.synod_archive_schema VALUES (1, '0', '<< Flyway Baseline >>', 'BASELINE', '<< Flyway Baseline >>', NULL, 'postgres', '2027-01-08 19:01:25.393213', 0, true);
INSERT INTO public.synod_archive_schema VALUES (2, '1', 'archive', 'SQL', 'V1__archive.sql', -1700202957, 'postgres', '2027-01-08 19:01:25.434718', 51, true);
INSERT INTO public.synod_archive_schema VALUES (3, '2', 'disks', 'SQL', 'V2__disks.sql', 1471755560, 'postgres', '2027-01-08 19:01:25.512825', 14, true);
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 1, NULL, 2, -759507549, '\x0000004c05000000000000000100000000000000010413ebf560924fa50000002f010000000b00000001000000010100000000010413ebf560924fa5000e3132372e302e302e313a3731373200000000000000110600000000000000010413ebf560924fa5');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 2, NULL, 1, -120814090, '\x0000000d01000000000000000100000001');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 3, NULL, 1, -1692206265, '\x000000260200000000000000010000000100000000000000010000000102000000000000000100000001');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 4, NULL, 2, -1656736921, '\x000000090400000000000000010000002f020000000000000001000000010000000000000002000000010100000011ff000000006b413284b6dde2e302010101');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 5, NULL, 2, -210027788, '\x000000090400000000000000020000003f0200000000000000010000000100000000000000030000000101000000210b0000000168e80997f393454d0000000000000001000001a2f6ad580b010f0100');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 6, NULL, 2, -242237623, '\x00000009040000000000000003000000420200000000000000010000000100000000000000040000000101000000240b0000000168e80997f393454d0000000000000002000001a2f6ad583e01100280808008');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 7, NULL, 2, 2020047987, '\x00000009040000000000000004000000640200000000000000010000000100000000000000050000000101000000460b0000000168e80997f393454d0000000000000003000001a2f6ad5953011c0473686f700000010473686f70901c000104686f73740a4bc3b66c6e2d73686f70010473686f70');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 8, NULL, 2, 496518417, '\x000000090400000000000000050000006c02000000000000000100000001000000000000000600000001010000004e0b0000000168e80997f393454d0000000000000004000001a2f6ad59e4011c066d61696c6572000001066d61696c6572901c000104686f73740c4bc3b66c6e2d6d61696c657201066d61696c6572');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 9, NULL, 2, -1919178156, '\x00000009040000000000000006000000640200000000000000010000000100000000000000070000000101000000460b0000000168e80997f393454d0000000000000005000001a2f6ad5a1c011c0473686f7000000104676f6e65901c000104686f73740a4bc3b66c6e2d676f6e650104676f6e65');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 10, NULL, 2, -1624236458, '\x00000009040000000000000007000000650200000000000000010000000100000000000000080000000101000000470b0000000168e80997f393454d0000000000000006000001a2f6ad5a59011c0473686f70000004066c6564676572056669727374010473686f700501050001641b999858bdf76a');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 11, NULL, 2, 1865707321, '\x000000090400000000000000080000006a02000000000000000100000001000000000000000900000001010000004c0b0000000168e80997f393454d0000000000000007000001a2f6ad5aa9011c066d61696c6572000004066c6564676572067365636f6e6401066d61696c65720601000003417260a467faff12');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 12, NULL, 2, -853584521, '\x000000090400000000000000090000007702000000000000000100000001000000000000000a0000000101000000590b0000000168e80997f393454d0000000000000008000001a2f6ad5b1e011c0473686f70000014087472616e73666572010473686f700502096163636f756e742d3101096163636f756e742d3201000001f65caa6949726e05');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 13, NULL, 2, 815283399, '\x0000000904000000000000000a0000006602000000000000000100000001000000000000000b0000000101000000480b0000000168e80997f393454d0000000000000009000001a2f6ad5b99011c0473686f7000000405616c6f6e65036f776e0206736372697074901c000100000133d1661b5464c581');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 14, NULL, 2, -1313486137, '\x0000000904000000000000000b0000006802000000000000000100000001000000000000000c00000001010000004a0b0000000168e80997f393454d000000000000000a000001a2f6ad5bd3011c0473686f70000009097363686564756c65720473686f70010473686f70050b687474703a2f2f73686f7000');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 15, NULL, 2, -1747499929, '\x0000000904000000000000000c0000006302000000000000000100000001000000000000000d0000000101000000450b0000000168e80997f393454d000000000000000b000001a2f6ad5c16011c066d61696c6572000009097363686564756c6572066d61696c657201066d61696c6572060005');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 16, NULL, 2, 43454629, '\x0000000904000000000000000d0000006402000000000000000100000001000000000000000e0000000101000000460b0000000168e80997f393454d000000000000000c000001a2f6ad5c4f011c0473686f7000000407636174616c6f67036f6e65010473686f70050200000100228009dee0937a');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 17, NULL, 2, 2120721860, '\x0000000904000000000000000e0000006802000000000000000100000001000000000000000f00000001010000004a0b0000000168e80997f393454d000000000000000d000001a2f6ad5c7d011c066d61696c657200000407636174616c6f670374776f01066d61696c6572060200000195c73cc5276f9b80');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 18, NULL, 2, -1867452756, '\x0000000904000000000000000f000000660200000000000000010000000100000000000000100000000101000000480b0000000168e80997f393454d000000000000000e000001a2f6ad5ceb011c0473686f70000004087072696e74657273036f6e65010473686f700503020000011b50bf33462b3df6');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 19, NULL, 2, -1902821777, '\x00000009040000000000000010000000800200000000000000010000000100000000000000110000000101000000620b0000000168e80997f393454d000000000000000f000001a2f6ad5d22011c0473686f7000000c0473686f7005066f726465727301076f726465722d37000106706c6163656401076f726465722d37117b227072696365223a223720e282ac227d00');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 20, NULL, 2, -1601604654, '\x000000090400000000000000110000006c02000000000000000100000001000000000000001200000001010000004e0b0000000168e80997f393454d0000000000000010000001a2f6ad5d54011c066d61696c657200000c066d61696c657206066f7264657273000001066d61696c6564000131010673686f70403501');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 21, NULL, 2, -2032490939, '\x00000009040000000000000012000000670200000000000000010000000100000000000000130000000101000000490b0000000168e80997f393454d0000000000000011000001a2f6ad5d75011c0473686f7000000c04676f6e6507066f7264657273000001047061696401076f726465722d37025b5d00');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 22, NULL, 2, -1788294076, '\x000000090400000000000000130000006902000000000000000100000001000000000000001400000001010000004b0b0000000168e80997f393454d0000000000000012000001a2f6ad5da5011c0473686f7000000c04676f6e6507077363726174636800000105747269656401076f726465722d37027b7d00');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 23, NULL, 2, -1785504838, '\x00000009040000000000000014000000450200000000000000010000000100000000000000150000000101000000270b0000000168e80997f393454d0000000000000013000001a2f6ad5dcb01130773637261746368');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 24, NULL, 2, -931341684, '\x000000090400000000000000150000004d02000000000000000100000001000000000000001600000001010000002f0b0000000168e80997f393454d0000000000000014000001a2f6ad5df0010d066f7264657273066d61696c65720200');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 25, NULL, 2, 1748094560, '\x00000009040000000000000016000000630200000000000000010000000100000000000000170000000101000000450b0000000168e80997f393454d0000000000000015000001a2f6ad5e14011c0473686f700000170762696c6c696e67000000006955c710000473686f70050473686f700301');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 26, NULL, 2, 2067453497, '\x00000009040000000000000017000000620200000000000000010000000100000000000000180000000101000000440b0000000168e80997f393454d0000000000000016000001a2f6ad5e66011c0473686f700000180762696c6c696e67000000006955c710001701010834322062696c6c73');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 27, NULL, 2, 2059264100, '\x00000009040000000000000018000000630200000000000000010000000100000000000000190000000101000000450b0000000168e80997f393454d0000000000000017000001a2f6ad5e8d011c0473686f700000170762696c6c696e67000000006955d520000473686f70050473686f700301');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 28, NULL, 2, -83003843, '\x000000090400000000000000190000006202000000000000000100000001000000000000001a0000000101000000440b0000000168e80997f393454d0000000000000018000001a2f6ad5ea8011c0473686f700000180762696c6c696e67000000006955d520001902010834322062696c6c73');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 29, NULL, 2, -1477080440, '\x0000000904000000000000001a0000006302000000000000000100000001000000000000001b0000000101000000450b0000000168e80997f393454d0000000000000019000001a2f6ad5ece011c0473686f700000170762696c6c696e67000000006955e330000473686f70050473686f700301');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 30, NULL, 2, -756735997, '\x0000000904000000000000001b0000006102000000000000000100000001000000000000001c0000000101000000430b0000000168e80997f393454d000000000000001a000001a2f6ad5ee8011c0473686f70000017057377656570000000006955c7100004676f6e650704676f6e650301');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 31, NULL, 2, -1540615490, '\x0000000904000000000000001c0000005102000000000000000100000001000000000000001d0000000101000000330b0000000168e80997f393454d000000000000001b000001a2f6ad5f12011d057377656570086e6f2062726f6f6d0473686f70');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 32, NULL, 2, 264137504, '\x0000000904000000000000001d0000005f02000000000000000100000001000000000000001e0000000101000000410b0000000168e80997f393454d000000000000001c000001a2f6ad5f39011c0473686f70000004046c65667401610104676f6e6507010000011f650e5cc22e0b96');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 33, NULL, 2, 1507395141, '\x0000000904000000000000001e0000005502000000000000000100000001000000000000001f0000000101000000370b0000000168e80997f393454d000000000000001d000001a2f6ad5f5d011c0473686f70000009046c65667401610104676f6e65070000');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 34, NULL, 2, 1576497777, '\x0000000904000000000000001f0000004b02000000000000000100000001000000000000002000000001010000002d0b0000000168e80997f393454d000000000000001e000001a2f6ad5f78011c0473686f7000000204676f6e6507');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 35, NULL, 2, -364887865, '\x00000009040000000000000020000000600200000000000000010000000100000000000000210000000101000000420b0000000168e80997f393454d000000000000001f000001a2f6ad5fa5011c0473686f7000000405737475636b0161010473686f700501000001bebe37702ecc1bf2');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 36, NULL, 2, -1356069129, '\x00000009040000000000000021000000530200000000000000010000000100000000000000220000000101000000350b0000000168e80997f393454d0000000000000020000001a2f6ad5fe3011b0473686f70010869742068616e67730705737475636b');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 37, NULL, 2, -526814512, '\x000000090400000000000000220000005f0200000000000000010000000100000000000000230000000101000000410b0000000168e80997f393454d0000000000000021000001a2f6ad6016011c0473686f7000000404757365640161010473686f70050100000161214bb8909f63d0');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 38, NULL, 2, -2072475193, '\x000000090400000000000000230000004d02000000000000000100000001000000000000002400000001010000002f0b0000000168e80997f393454d0000000000000022000001a2f6ad6036011c0473686f700000050475736564016100');
INSERT INTO public.synod_journal_batch VALUES ('golden', 1, 39, NULL, 2, 1487793283, '\x000000090400000000000000240000003f0200000000000000010000000100000000000000250000000101000000210b0000000168e80997f393454d0000000000000023000001a2f6ad623a010f0124');
INSERT INTO public.synod_journal_node VALUES ('golden', 1, 1, 293837839828930469, 1, 39);
INSERT INTO public.synod_journal_schema VALUES (1, '1', 'journal', 'SQL', 'V1__journal.sql', 1660848327, 'postgres', '2027-01-08 19:01:20.0741', 17, true);
INSERT INTO public.synod_journal_schema VALUES (2, '2', 'timeline', 'SQL', 'V2__timeline.sql', -1267497855, 'postgres', '2027-01-08 19:01:20.129458', 7, true);
INSERT INTO public.synod_journal_timeline VALUES ('golden', 1, 293837839828930469, 1);
ALTER TABLE ONLY public.synod_archive_event
    ADD CONSTRAINT synod_archive_event_pkey PRIMARY KEY (cluster, topic, sequence);
ALTER TABLE ONLY public.synod_archive_progress
    ADD CONSTRAINT synod_archive_progress_pkey PRIMARY KEY (cluster);
ALTER TABLE ONLY public.synod_archive_schema
    ADD CONSTRAINT synod_archive_schema_pk PRIMARY KEY (installed_rank);
ALTER TABLE ONLY public.synod_journal_batch
    ADD CONSTRAINT synod_journal_batch_pkey PRIMARY KEY (cluster, node, number);
ALTER TABLE ONLY public.synod_journal_node
    ADD CONSTRAINT synod_journal_node_pkey PRIMARY KEY (cluster, node);
ALTER TABLE ONLY public.synod_journal_schema
    ADD CONSTRAINT synod_journal_schema_pk PRIMARY KEY (installed_rank);
ALTER TABLE ONLY public.synod_journal_snapshot_part
    ADD CONSTRAINT synod_journal_snapshot_part_pkey PRIMARY KEY (snapshot, part);
ALTER TABLE ONLY public.synod_journal_snapshot
    ADD CONSTRAINT synod_journal_snapshot_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.synod_journal_timeline
    ADD CONSTRAINT synod_journal_timeline_pkey PRIMARY KEY (cluster, node, disk);
CREATE UNIQUE INDEX synod_archive_event_id ON public.synod_archive_event USING btree (cluster, process, number);
CREATE INDEX synod_archive_event_key ON public.synod_archive_event USING btree (cluster, topic, event_key, sequence);
CREATE INDEX synod_archive_event_position ON public.synod_archive_event USING btree (cluster, "position");
CREATE INDEX synod_archive_event_time ON public.synod_archive_event USING btree (cluster, published_at);
CREATE INDEX synod_archive_event_type ON public.synod_archive_event USING btree (cluster, topic, type, sequence);
CREATE INDEX synod_archive_schema_s_idx ON public.synod_archive_schema USING btree (success);
CREATE INDEX synod_journal_beginning ON public.synod_journal_batch USING btree (cluster, node, number) WHERE (snapshot IS NOT NULL);
CREATE INDEX synod_journal_schema_s_idx ON public.synod_journal_schema USING btree (success);
CREATE INDEX synod_journal_snapshot_of_node ON public.synod_journal_snapshot USING btree (cluster, node);
ALTER TABLE ONLY public.synod_journal_snapshot_part
    ADD CONSTRAINT synod_journal_snapshot_part_snapshot_fkey FOREIGN KEY (snapshot) REFERENCES public.synod_journal_snapshot(id) ON DELETE CASCADE;
