"""Replication with traitors: PBFT, HotStuff, Tendermint and the finality protocols."""
