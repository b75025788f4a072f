/** A NestJS server with TypeORM and class-validator, which can lose an update. */
import "reflect-metadata";
import { BadRequestException, Body, Controller, Module, Post } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { IsPositive, validateSync } from "class-validator";
import { DataSource } from "typeorm";
import { Account } from "./account.entity";

class Withdrawal {
  @IsPositive() amount!: number;
}

@Controller()
class Accounts {
  constructor(private readonly db: DataSource) {}

  @Post("withdraw")
  async withdraw(@Body() { amount }: Withdrawal) {
    if (validateSync(Object.assign(new Withdrawal(), { amount })).length > 0) throw new BadRequestException();
    const { balance } = await this.db.manager.findOneByOrFail(Account, { id: 1 });
    await this.db.manager.update(Account, 1, { balance: balance - amount });
  }
}

const useFactory = () =>
  new DataSource({ type: "postgres", url: process.env.DATABASE_URL, entities: [`${__dirname}/*.entity.ts`] }).initialize();

@Module({ controllers: [Accounts], providers: [{ provide: DataSource, useFactory }] })
class Bank {}

NestFactory.create(Bank, { logger: false, abortOnError: false }).then((app) => app.listen(3000));
