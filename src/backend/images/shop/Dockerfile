FROM python:3.13-alpine
COPY shop.py /
EXPOSE 80
CMD ["python", "/shop.py"]
