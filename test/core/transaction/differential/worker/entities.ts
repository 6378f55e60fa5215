import {
  BaseEntity,
  Column,
  DeleteDateColumn,
  Entity,
  type EntitySubscriberInterface,
  EventSubscriber,
  type InsertEvent,
  JoinTable,
  ManyToMany,
  ManyToOne,
  OneToMany,
  PrimaryColumn,
  PrimaryGeneratedColumn,
  Tree,
  TreeChildren,
  TreeParent,
  UpdateDateColumn,
  VersionColumn,
} from 'typeorm';

@Entity('tags')
export class Tag extends BaseEntity {
  @PrimaryColumn('text') name: string;
}

@Entity('authors')
export class Author {
  @PrimaryGeneratedColumn({ type: 'int' }) id: number;
  @Column('text', { unique: true }) name: string;
  @Column('int', { default: 0 }) score: number;
  @VersionColumn({ type: 'int', default: 1 }) version: number;
  @UpdateDateColumn({ type: 'timestamptz' }) updatedAt: Date;
  @DeleteDateColumn({ type: 'timestamptz' }) deletedAt: Date | null;
  // Without `declare`, a class field would hide the accessor that TypeORM defines on the prototype.
  @OneToMany('Book', 'author', { lazy: true }) declare books: Promise<Book[]>;
}

@Entity('books')
export class Book {
  @PrimaryColumn('text') title: string;
  @ManyToOne(() => Author, { cascade: true, onDelete: 'CASCADE' }) author: Author;
  @ManyToMany(() => Tag, { cascade: true }) @JoinTable({ name: 'book_tags' }) tags: Tag[];
}

@Entity('topics')
@Tree('materialized-path')
export class Topic {
  @PrimaryColumn('int') id: number;
  @TreeParent() parent: Topic;
  @TreeChildren() children: Topic[];
}

@Entity('notes')
export class Note {
  @PrimaryColumn('text') text: string;
  @Column('text', { nullable: true }) writer: string | null;
}

/** Stamps a note with the `data` of its `save()`, and writes a tag through the event's manager. */
@EventSubscriber()
export class NoteSubscriber implements EntitySubscriberInterface<Note> {
  listenTo() {
    return Note;
  }

  beforeInsert({ entity, queryRunner }: InsertEvent<Note>) {
    if (entity.text === 'forbidden') throw new RangeError('the subscriber refused the note');
    entity.writer = queryRunner.data.user ?? null;
  }

  async afterInsert({ entity, manager }: InsertEvent<Note>) {
    await manager.insert(Tag, { name: `note ${entity.text}` });
  }
}

export const ENTITIES = [Tag, Author, Book, Topic, Note];
