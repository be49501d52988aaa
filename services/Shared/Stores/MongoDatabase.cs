using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Microsoft.Extensions.Configuration;
using MongoDB.Bson;
using MongoDB.Bson.Serialization;
using MongoDB.Bson.Serialization.Conventions;
using MongoDB.Bson.Serialization.Serializers;
using MongoDB.Driver;

namespace Broadsheet.Stores;

/// <summary>
/// Opens MongoDB. Services use it if <c>ConnectionStrings:MongoDB</c> is set, else SQLite files.
/// </summary>
public static class MongoDatabase
{
    // One batch starts hundreds of operations at once, and all services of a process share a pool. The driver's own
    // limit, five waiting operations for each connection, fails such a batch although the server is healthy.
    private const int MaxWaitingOperations = 20_000;

    // A separate class, so that a process without MongoDB does not initialise the driver.
    private static class Conventions
    {
        static Conventions()
        {
            ConventionRegistry.Register(
                "Broadsheet",
                new ConventionPack
                {
                    new CamelCaseElementNameConvention(),
                    new IgnoreExtraElementsConvention(true),
                    new IgnoreIfNullConvention(true),
                    new EnumRepresentationConvention(BsonType.String),
                },
                _ => true
            );
            BsonSerializer.RegisterSerializer(new DateTimeOffsetSerializer(BsonType.DateTime));
            BsonSerializer.RegisterSerializer(new GuidSerializer(GuidRepresentation.Standard));
            BsonClassMap.RegisterClassMap<ExtensibleRecord>(map =>
                map.MapExtraElementsField(ExtensibleRecord.FieldName)
            );
            BsonTypeMapper.RegisterCustomTypeMapper(typeof(Guid), new GuidMapper());
            BsonSerializer.RegisterSerializer(new SplitArticleSerializer());
        }

        /// <summary>Registers the conventions at the first call.</summary>
        public static void Apply() { }
    }

    /// <summary>The configured connection, or null.</summary>
    /// <exception cref="StartException">It is not a valid address.</exception>
    public static string? GetMongoConnection(this IConfiguration configuration)
    {
        if (configuration.GetConnectionString("MongoDB") is not { Length: > 0 } connection)
            return null;
        try
        {
            _ = MongoUrl.Create(connection);
            return connection;
        }
        catch (Exception exception) when (exception is MongoException or FormatException or ArgumentException)
        {
            // The address may contain a password, so the message does not repeat it.
            throw new StartException(
                "ConnectionStrings__MongoDB must be an address like mongodb://user:password@host. "
                    + "Write characters like / in the password as %2F.",
                exception
            );
        }
    }

    /// <summary>
    /// Opens the database <c>broadsheet-<paramref name="service"/></c> (a database named in the connection takes the
    /// place of <c>broadsheet</c>). Members are stored in camelCase, times as dates, enums as words. Writes are
    /// acknowledged only once they are in the journal.
    /// </summary>
    public static IMongoDatabase Open(string connection, string service)
    {
        Conventions.Apply();
        var url = MongoUrl.Create(connection);
        var settings = MongoClientSettings.FromUrl(url);
        settings.WriteConcern = settings.WriteConcern.With(journal: true);
        settings.ServerSelectionTimeout = TimeSpan.FromSeconds(10);
#pragma warning disable CS0618 // The driver has deprecated these settings, but still enforces the limit.
        if (url.ComputedWaitQueueSize == (int)(MongoDefaults.WaitQueueMultiple * url.MaxConnectionPoolSize))
            settings.WaitQueueSize = MaxWaitingOperations;
#pragma warning restore CS0618
        return new MongoClient(settings).GetDatabase($"{url.DatabaseName ?? "broadsheet"}-{service}");
    }

    /// <summary>Maps a stored type beyond the conventions. Call it once, before its collection is used.</summary>
    public static void MapClass<T>(Action<BsonClassMap<T>> map)
    {
        Conventions.Apply();
        BsonClassMap.TryRegisterClassMap<T>(type =>
        {
            type.AutoMap();
            map(type);
        });
    }

    // The driver reads an unknown UUID field as a Guid, but has no rule for writing one back.
    private sealed class GuidMapper : ICustomBsonTypeMapper
    {
        public bool TryMapToBsonValue(object value, out BsonValue bsonValue)
        {
            bsonValue = new BsonBinaryData((Guid)value, GuidRepresentation.Standard);
            return true;
        }
    }
}
