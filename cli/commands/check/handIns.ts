/** Decides which links of a class count: a link must be that of the student in its row, their first, and for the homework of the list. */
import { dirname } from 'node:path';
import { studentKey } from '../../../scenarios/story/homework.ts';
import type { HandIn } from '../../../scenarios/story/link/handIn.ts';
import type { CliMessage } from '../../terminal/language/message.ts';
import type { CheckedFile } from './checkedFiles.ts';
import type { ListRow } from './classList.ts';
import { fitOf, identityOf, isReordered, type NameFit } from './studentNames.ts';
import { checkMessage } from './texts.ts';

/** A row with one of its links, or without any. */
export interface RowEntry extends ListRow {
  readonly file: CheckedFile;
  /** Of its link in a table. A table may have a column for each homework. */
  readonly column: number;
  readonly handIn: HandIn | null;
  /** Equal for copies of a link. */
  readonly key: string;
}

export type HomeworkEntry = RowEntry & { readonly handIn: HandIn };

/** `unsure`: it has no verdict. */
export type Objection = readonly [outcome: 'wrong' | 'unsure' | 'skipped', CliMessage];

export const placeOf = ({ file, line }: RowEntry): string => `${file.shown}:${line}`;

export class HandIns {
  private readonly entries: readonly HomeworkEntry[];
  /** The rows of students who have handed in no link. */
  private readonly absent: readonly RowEntry[];
  private readonly fits: ReadonlyMap<RowEntry, NameFit>;
  private readonly students: ReadonlyMap<RowEntry, string>;
  private readonly assigned: string | undefined;

  /** @param all - Of all lists: a link may be copied from another one. @param assigned - The homework, if the teacher has named it. */
  constructor(all: readonly RowEntry[], assigned: string | undefined) {
    this.entries = all.filter((entry): entry is HomeworkEntry => Boolean(entry.handIn?.answer));
    this.fits = new Map(this.entries.map((entry) => [entry, fitOf(entry.names, entry.handIn.student)]));
    this.students = new Map(
      all.map((entry) => [entry, identityOf(entry.names.join(' ') || (entry.handIn?.student ?? ''))]),
    );
    const present = new Set(this.entries.map((entry) => this.students.get(entry)));
    this.absent = all.filter((row) => row.kind === 'student' && !present.has(this.students.get(row)));
    this.assigned = assigned;
  }

  /** @returns Null if the answer of the link is the mark of its row. */
  objectionTo(entry: HomeworkEntry): Objection | null {
    return this.ofOwner(entry) ?? this.ofHomework(entry) ?? this.ofRepetition(entry) ?? this.ofDoubt(entry);
  }

  /** @returns The homework that a student has left out by handing in an exercise; null if none. */
  homeworkOwedBy(entry: RowEntry): string | null {
    const student = this.students.get(entry);
    if (student === '' || this.entries.some((other) => this.students.get(other) === student)) return null;
    if (this.assigned !== undefined) return this.assigned;
    const list = this.entries.filter(({ file, column }) => file === entry.file && column === entry.column);
    const [commonest = null] = this.commonestIn(list);
    return this.studentCount(list) > 1 ? commonest : null;
  }

  private ofOwner(entry: HomeworkEntry): Objection | null {
    const { student } = entry.handIn;
    const fit = this.fits.get(entry);
    if (fit === 'same') return null;
    // The student who has copied may be the first in the list.
    const owners = this.namesakesOf(entry);
    const original = owners.find(({ key }) => key === entry.key);
    if (original !== undefined)
      return [
        entry.label.startsWith('>') ? 'skipped' : 'wrong',
        checkMessage('check.copied', { student, place: placeOf(original) }),
      ];
    const isOthers = fit === 'other' || (fit === 'similar' && owners.length > 0);
    return isOthers ? ['wrong', checkMessage('check.otherStudent', { student })] : null;
  }

  private ofHomework(entry: HomeworkEntry): Objection | null {
    const { homework } = entry.handIn;
    const assigned = this.assigned === undefined ? this.commonestIn(this.listOf(entry)) : [this.assigned];
    if (!assigned.includes(homework))
      return ['wrong', checkMessage('check.otherHomework', { homework, assigned })];
    return assigned.length === 1 ? null : ['unsure', checkMessage('check.whichHomework', { assigned })];
  }

  private ofRepetition(entry: HomeworkEntry): Objection | null {
    const { homework, student } = entry.handIn;
    const isOfSameStudent = (other: HomeworkEntry): boolean =>
      this.students.get(other) === this.students.get(entry) ||
      (Math.min(other.names.length, entry.names.length) === 0 &&
        identityOf(other.handIn.student) === identityOf(student));
    const counted = this.entries.filter(
      (other) => other.handIn.homework === homework && isOfSameStudent(other) && this.ofOwner(other) === null,
    );
    const original = counted.find(({ key }) => key === entry.key) ?? entry;
    if (original !== entry) {
      // A student may send a form twice, and a reply may quote a link.
      const isOwn = entry.names.length > 0 || entry.file === original.file || entry.label.startsWith('>');
      return [
        isOwn ? 'skipped' : 'wrong',
        checkMessage('check.copied', { student, place: placeOf(original) }),
      ];
    }
    const [first = entry] = counted;
    if (first === entry) return null;
    // Li Wei and Wei Li may be two students.
    return isReordered(first.names, entry.names)
      ? ['unsure', checkMessage('check.sameName', { student, places: [placeOf(first)] })]
      : ['wrong', checkMessage('check.secondAnswer', { homework })];
  }

  /** Students who type one name get one election, so each of their links fits each of their rows. */
  private ofDoubt(entry: HomeworkEntry): Objection | null {
    const { homework, student } = entry.handIn;
    const fit = this.fits.get(entry);
    if (fit === 'similar') return ['unsure', checkMessage('check.similarName', { student })];
    const isWholeName = identityOf(student) === this.students.get(entry);
    const absent = this.absent.filter(
      (row) => !isWholeName && row.file === entry.file && fitOf(row.names, student) === 'same',
    );
    const namesakes = this.entries.filter(
      (other) =>
        other.handIn.homework === homework &&
        studentKey(other.handIn.student) === studentKey(student) &&
        this.fits.get(other) === fit &&
        this.students.get(other) !== this.students.get(entry),
    );
    const rivals = [...namesakes, ...absent];
    return rivals.length === 0
      ? null
      : ['unsure', checkMessage('check.sameName', { student, places: rivals.map(placeOf) })];
  }

  /** @returns The rows that have the name of this link, both in the row and in their own link. */
  private namesakesOf({ handIn }: HomeworkEntry): readonly HomeworkEntry[] {
    const typed = studentKey(handIn.student);
    return this.entries.filter(
      (other) => this.fits.get(other) === 'same' && studentKey(other.handIn.student) === typed,
    );
  }

  /** @returns The homework that most students of the list have answered; several if equally many have. */
  private commonestIn(list: readonly HomeworkEntry[]): readonly string[] {
    const byHomework = Map.groupBy(list, ({ handIn }) => handIn.homework);
    const counts = [...byHomework].map(([homework, links]) => ({
      homework,
      count: this.studentCount(links),
    }));
    const most = Math.max(...counts.map(({ count }) => count));
    return counts.filter(({ count }) => count === most).map(({ homework }) => homework);
  }

  /** A file with several students is a list. The files of single students in one folder are one list together. */
  private listOf({ file, column }: HomeworkEntry): readonly HomeworkEntry[] {
    const byFile = Map.groupBy(this.entries, (entry) => entry.file);
    const own = byFile.get(file) ?? [];
    if (this.studentCount(own) > 1 || own.some((entry) => entry.column !== column))
      return own.filter((entry) => entry.column === column);
    return [...byFile]
      .filter(([{ path }, links]) => dirname(path) === dirname(file.path) && this.studentCount(links) === 1)
      .flatMap(([, links]) => links);
  }

  private studentCount(links: readonly HomeworkEntry[]): number {
    return new Set(links.map((entry) => this.students.get(entry))).size;
  }
}
