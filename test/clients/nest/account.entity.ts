/** An entity whose column types come from decorator metadata. */
import { Column, Entity, PrimaryColumn } from "typeorm";

@Entity()
export class Account {
  @PrimaryColumn() id!: number;
  @Column() balance: number;
}
