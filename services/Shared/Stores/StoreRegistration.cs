using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Stores.Documents;
using Broadsheet.Stores.Inventory;
using Microsoft.AspNetCore.Diagnostics;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using MongoDB.Bson;
using MongoDB.Driver;

namespace Broadsheet.Stores;

/// <summary>Registers the answers to failures of a store. Every service that has a store calls it.</summary>
public static class StoreRegistration
{
    private static readonly StartFailureExplanation Damage = new(exception =>
        SqliteDamage.IsReason(exception)
            ? $"A database file in the data folder is damaged ({exception.Message}): "
                + "move it away and restore it from a backup. See docs/runbooks/lost-data.md."
            : null
    );

    private static readonly OutageCause Outage = new(exception => StoreFailure.FromException(exception) is not null);

    /// <summary>
    /// Answers requests that a store has failed with 507 or 503, explains damaged files at the start, tells consumers
    /// that such failures pass, and watches MongoDB if it is configured.
    /// </summary>
    public static void AddStoreFailures(this IHostApplicationBuilder builder)
    {
        builder.Services.TryAddEnumerable(ServiceDescriptor.Singleton<IExceptionHandler, StoreFailureHandler>());
        if (builder.Services.All(service => !ReferenceEquals(service.ImplementationInstance, Damage)))
        {
            builder.Services.AddSingleton(Damage).AddSingleton(Outage);
            builder.AddValidatedOptions<DatabaseOptions>("Database");
            if (builder.Configuration.GetMongoConnection() is { } connection)
                AddMongoMonitor(builder.Services, connection);
        }
    }

    /// <summary>
    /// Tries MongoDB for a command, and returns a sentence if it rejects the password. A query would not tell, because
    /// the driver repeats it and then reports only that its connections are paused.
    /// </summary>
    public static async Task<string?> FindRejectionAsync(IConfiguration configuration)
    {
        if (configuration.GetMongoConnection() is not { } connection)
            return null;
        try
        {
            await MongoDatabase.Open(connection, "monitor").RunCommandAsync<BsonDocument>(new BsonDocument("ping", 1));
            return null;
        }
        catch (MongoAuthenticationException)
        {
            return StoreFailure.Refused.Detail;
        }
    }

    /// <summary>Names the collections of a service that <see cref="DatabaseOptions.Shard"/> shards.</summary>
    public static void AddSharding(this IHostApplicationBuilder builder, string service, params string[] collections)
    {
        if (builder.Configuration.GetMongoConnection() is not { } connection)
            return;
        builder.Services.AddKeyedSingleton(service, (provider, _) =>
            ActivatorUtilities.CreateInstance<MongoSharder>(
                provider,
                new Lazy<IMongoDatabase>(() => MongoDatabase.Open(connection, service)),
                collections
            )
        );
        builder.Services.AddSingleton<IHostedService>(GetSharder);
        builder.AddWarning($"{service} shards", provider => GetSharder(provider).Warning);

        MongoSharder GetSharder(IServiceProvider provider) => provider.GetRequiredKeyedService<MongoSharder>(service);
    }

    /// <summary>Adds a service's database under its name: MongoDB if it is configured, else <c>NAME.db</c>.</summary>
    public static void AddDatabase(this IHostApplicationBuilder builder, string service)
    {
        builder.AddStoreFailures();
        builder.AddPrimaryStore(
            new(service) { Open = services => services.GetRequiredKeyedService<SqliteDatabase>(service) }
        );
        if (builder.Configuration.GetMongoConnection() is { } connection)
        {
            builder.Services.AddKeyedSingleton(service, (_, _) => MongoDatabase.Open(connection, service));
            builder.Services.AddKeyedSingleton(service, (services, _) =>
                Leasing.CreateExclusiveRun(
                    services.GetRequiredKeyedService<IMongoDatabase>(service),
                    services.GetRequiredService<TimeProvider>(),
                    services.GetRequiredService<ILogger<ExclusiveRun>>()
                )
            );
            return;
        }
        builder.Services.AddKeyedSingleton(service, (services, _) =>
            SqliteDatabase.OpenPrimary(services.GetRequiredService<FileInventory>().GetPath(service), "")
        );
    }

    /// <summary>Adds a store in whichever database is registered with the service's name as its key.</summary>
    public static void AddStore<T>(
        this IServiceCollection services,
        string service,
        Func<SqliteDatabase, T> inSqlite,
        Func<IMongoDatabase, T> inMongo
    )
        where T : class =>
        services.AddSingleton(provider =>
            provider.GetKeyedService<SqliteDatabase>(service) is { } file
                ? inSqlite(file)
                : inMongo(provider.GetRequiredKeyedService<IMongoDatabase>(service))
        );

    private static void AddMongoMonitor(IServiceCollection services, string connection)
    {
        // The first writer that claims an error gets it.
        services.Insert(0, ServiceDescriptor.Singleton<IProblemDetailsWriter, StoreOutageFilter>());

        services
            .AddSingleton(provider =>
                ActivatorUtilities.CreateInstance<MongoMonitor>(provider, MongoDatabase.Open(connection, "monitor"))
            )
            .AddHostedService(provider => provider.GetRequiredService<MongoMonitor>())
            .AddSingleton(provider => new OutageSignal(
                () => provider.GetRequiredService<MongoMonitor>().OutageToken,
                () => provider.GetRequiredService<MongoMonitor>().IsRefusing ? StoreFailure.Refused.Detail : null
            ))
            .AddSingleton<IStartupFilter, StoreOutageFilter>();
    }
}
