import { EntitySchema } from 'typeorm';

export interface Entry {
  name: string;
}

/** `ComparedRun.prepare()` creates the table, whose tenant column takes its default from a setting. */
export const Entry = new EntitySchema<Entry>({
  name: 'model_entry',
  columns: { name: { type: 'text', primary: true } },
  synchronize: false,
});
