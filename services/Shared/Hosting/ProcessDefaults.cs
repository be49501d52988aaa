using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Logging;
using Broadsheet.Hosting.Modules;
using Broadsheet.Hosting.Settings;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http.Json;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Console;
using Microsoft.Extensions.Options;

namespace Broadsheet.Hosting;

/// <summary>
/// Registers the parts that every process has: telemetry, health, problem details, clock, data folder.
/// </summary>
public static class ProcessDefaults
{
    // Bytes that Kestrel reads ahead. The rest of an unread body stays in the system's buffer, and then at its sender.
    private const int MaxReadBufferBytes = 32 * 1024;

    /// <summary>
    /// Creates the builder of a process. Configuration files are read once and not watched: a watch covers the working
    /// folder with everything below it. If that contains the data folder, every write of the database would trigger it.
    /// </summary>
    /// <exception cref="StartException">The folder in <c>Secrets</c> does not exist.</exception>
    public static WebApplicationBuilder CreateBuilder(IEnumerable<string> arguments)
    {
        // After sudo -u, the working folder may be closed to the user. The framework would refuse to start in it.
        if (!Directory.Exists(Environment.CurrentDirectory))
            arguments = arguments.Prepend($"--contentRoot={AppContext.BaseDirectory}");
        var builder = WebApplication.CreateBuilder([.. arguments, "--hostBuilder:reloadConfigOnChange=false"]);
        if (builder.Configuration["Secrets"] is { Length: > 0 } secrets)
            AddSecrets(builder.Configuration, Path.GetFullPath(secrets));
        return builder;
    }

    // Reads a file for each secret setting, such as ConnectionStrings__MongoDB, from the folder and its subfolders.
    // Unlike the environment, files are not shown by tools that list processes and containers.
    private static void AddSecrets(IConfigurationBuilder configuration, string folder)
    {
        if (!Directory.Exists(folder))
            throw new StartException($"Secrets is “{folder}”: there is no such folder.");
        configuration.AddKeyPerFile(folder);
        // Kubernetes keeps its own copies in folders that begin with a dot.
        foreach (var subfolder in Directory.EnumerateDirectories(folder))
            if (Path.GetFileName(subfolder)[0] != '.')
                configuration.AddKeyPerFile(subfolder);
    }

    /// <summary>Adds the defaults. <paramref name="name"/> names the process in traces and metrics.</summary>
    public static WebApplicationBuilder AddDefaults(this WebApplicationBuilder builder, string name)
    {
        builder.Services.AddSingleton<OutageLog>();
        builder
            .Logging.AddConsole(console => console.FormatterName = LogLineFormatter.FormatterName)
            .AddConsoleFormatter<LogLineFormatter, ConsoleFormatterOptions>();
        builder
            .Logging.AddFilter("Microsoft", LogLevel.Warning)
            .AddFilter("Microsoft.Extensions.Diagnostics.HealthChecks", LogLevel.None)
            .AddFilter("System.Net.Http", LogLevel.Warning)
            .AddFilter("Polly", LogLevel.Error)
            // MassTransit logs a stack trace for each attempt to connect. BusConnectionMonitor logs the outage once.
            .AddFilter("MassTransit", LogLevel.Error)
            .AddFilter("Microsoft.Hosting.Lifetime", LogLevel.Information);
        // Added last, so that an operator's Logging__LogLevel__… overrides these filters.
        builder.Logging.AddConfiguration(builder.Configuration.GetSection("Logging"));

        builder.WebHost.ConfigureKestrel(kestrel => kestrel.AddServerHeader = false);
        // Each connection may fill this buffer before its request is read, even if the request is then refused. The
        // default is 1 MB: five hundred connections took half a gigabyte.
        builder.Services.Configure<SocketTransportOptions>(sockets => sockets.MaxReadBufferSize = MaxReadBufferBytes);
        builder.Services.AddSingleton(TimeProvider.System);
        // Created by the container, which disposes of it last: the folder stays locked until all else has stopped.
        builder.Services.AddSingleton(services =>
            DataFolder.FromConfiguration(services.GetRequiredService<IConfiguration>())
        );
        builder.Services.AddProblems();
        builder.Services.Configure<JsonOptions>(json => JsonDefaults.Configure(json.SerializerOptions));
        builder.AddValidatedOptions<ServiceOptions>("Services");
        builder.Services.AddSingleton<ModuleCatalog>();
        builder.AddValidatedOptions<DiskOptions>("Disk");
        builder.Services.AddJob<DiskSpaceMonitor>();
        // The first request may come before the first run.
        builder.AddStartCheck(services => services.GetRequiredService<DiskSpaceMonitor>().CheckSpace());
        // Before the drain, so that jobs stop after it.
        builder
            .Services.AddSingleton<JobRunner>()
            .AddHostedService(services => services.GetRequiredService<JobRunner>());
        builder.AddValidatedOptions<ShutdownOptions>("Shutdown");
        builder.Services.AddSingleton<ShutdownDrain>();
        builder.Services.AddHostedService(services => services.GetRequiredService<ShutdownDrain>());
        builder
            .Services.AddOptions<HostOptions>()
            .Configure<IOptions<ShutdownOptions>>(
                (host, shutdown) => host.ShutdownTimeout = shutdown.Value.Drain + shutdown.Value.TimeLimit
            );
        builder.AddTelemetry(name);
        builder.AddReadiness();
        builder.Services.AddSingleton(services => new ProcessStateReader(name, services));
        return builder;
    }

    /// <summary>Adds error handling and the health endpoints. Call it before the services map theirs.</summary>
    public static WebApplication UseDefaults(this WebApplication app)
    {
        app.Use(app.Services.GetRequiredService<ShutdownDrain>().CloseConnectionAsync);
        app.UseExceptionHandler();
        app.UseStatusCodePages();
        app.MapHealth();
        return app;
    }

    /// <summary>
    /// Binds <typeparamref name="T"/> to a section once and validates its annotations before the process starts
    /// (<see cref="SettingsCheck"/>).
    /// </summary>
    public static void AddValidatedOptions<T>(this IHostApplicationBuilder builder, string section)
        where T : class
    {
        builder.Services.AddOptions<T>().BindConfiguration(section).ValidateOnStart();
        builder.Services.AddSingleton<IValidateOptions<T>, AnnotationValidator<T>>();
        builder.Services.AddSingleton(new SettingsSection(typeof(T), section));
    }
}
