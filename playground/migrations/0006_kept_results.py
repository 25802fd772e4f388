"""Adds the table of the results that outlive their rooms."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("playground", "0005_lessons"),
    ]

    operations = [
        # The default is the database's, so that workers of the version before can create rooms.
        migrations.AddField(
            model_name="room",
            name="keeps_results",
            field=models.BooleanField(db_default=False),
        ),
        migrations.CreateModel(
            name="KeptResults",
            fields=[
                (
                    "id",
                    models.BigAutoField(
                        auto_created=True, primary_key=True, serialize=False, verbose_name="ID"
                    ),
                ),
                ("code", models.CharField(db_index=True, max_length=8)),
                ("creator_hash", models.CharField(max_length=64)),
                ("cohost_hash", models.CharField(max_length=64)),
                ("created", models.BigIntegerField()),
                ("expired", models.BigIntegerField(db_index=True)),
                ("title", models.TextField()),
                ("table", models.TextField()),
            ],
        ),
    ]
