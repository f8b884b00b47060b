from gunicorn.app import run
raise SystemExit(run())
