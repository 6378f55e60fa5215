create table if not exists "public".outbox_webhook_endpoint (
  id uuid primary key,
  tenant text not null,
  url text not null,
  types text[],
  secrets jsonb not null,
  created_at timestamptz not null default clock_timestamp(),
  failing_since timestamptz,
  failed_at timestamptz,
  disabled_at timestamptz,
  disabled_reason text,
  unique (tenant, id)
);
