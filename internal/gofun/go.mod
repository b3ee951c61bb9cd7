module github.com/asynkron/gofun

go 1.27.0
