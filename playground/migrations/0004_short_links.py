"""Adds the table of short links."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("playground", "0003_creator"),
    ]

    operations = [
        migrations.CreateModel(
            name="ShortLink",
            fields=[
                ("id", models.CharField(max_length=32, primary_key=True, serialize=False)),
                ("target", models.TextField()),
            ],
        ),
    ]
