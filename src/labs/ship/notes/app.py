import os
import time

import psycopg2
from flask import Flask, request

SCHEMA = "CREATE TABLE IF NOT EXISTS notes (id serial PRIMARY KEY, title text NOT NULL)"

app = Flask(__name__)


def query(sql, *values):
    connection = psycopg2.connect(
        host=os.environ["DB_HOST"],
        user=os.environ.get("POSTGRES_USER", "postgres"),
        dbname=os.environ.get("POSTGRES_DB"),
        password=os.environ["POSTGRES_PASSWORD"],
        connect_timeout=2,
    )
    try:
        with connection, connection.cursor() as cursor:
            cursor.execute(SCHEMA)
            cursor.execute(sql, values)
            return cursor.fetchall()
    finally:
        connection.close()


# If the database isn't ready, this raises an error, and the process exits.
query("SELECT count(*) FROM notes")


@app.get("/api/status")
def status():
    return {"storage": "postgres"}


@app.get("/api/notes")
def list_notes():
    return [{"id": id, "title": title} for id, title in query("SELECT id, title FROM notes")]


@app.post("/api/notes")
def add_note():
    title = request.get_json()["title"]
    [(id,)] = query("INSERT INTO notes (title) VALUES (%s) RETURNING id", title)
    return {"id": id, "title": title}, 201


@app.get("/api/slow")
def slow():
    time.sleep(2)
    return {"done": True}
