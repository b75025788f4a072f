/** The box office of `../tickets/sequelize.js`, on NestJS and TypeORM. */
import "reflect-metadata";
import { Body, ConflictException, Controller, Module, Post } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { Column, DataSource, Entity, PrimaryGeneratedColumn } from "typeorm";

@Entity("users")
class User {
  @PrimaryGeneratedColumn() id!: number;
  @Column() name!: string;
}

@Entity("shows")
class Show {
  @PrimaryGeneratedColumn() id!: number;
  @Column() seats!: number;
}

@Entity("tickets")
class Ticket {
  @PrimaryGeneratedColumn() id!: number;
  @Column() buyer!: number;
}

@Controller("tickets")
class TicketsController {
  constructor(private readonly db: DataSource) {}

  @Post()
  async sell(@Body("name") name: string): Promise<void> {
    const lock = process.env.LOCKS ? ({ mode: "pessimistic_write" } as const) : undefined;
    const user = await this.db.manager.findOneByOrFail(User, { name });
    await this.db.transaction(async (manager) => {
      const show = await manager.findOneOrFail(Show, { where: { id: 1 }, lock });
      if (show.seats < 1) throw new ConflictException();
      await manager.update(Show, 1, { seats: show.seats - 1 });
      await manager.insert(Ticket, { buyer: user.id });
    });
  }
}

const connect = () =>
  new DataSource({ type: "postgres", url: process.env.DATABASE_URL, entities: [User, Show, Ticket] }).initialize();

@Module({ controllers: [TicketsController], providers: [{ provide: DataSource, useFactory: connect }] })
class AppModule {}

void NestFactory.create(AppModule, { logger: false }).then((app) => app.listen(3000, "127.0.0.1"));
