using System.Net;
using Broadsheet.Hosting.Disk;
using Microsoft.AspNetCore.Http;
using Microsoft.Data.Sqlite;
using MongoDB.Driver;

namespace Broadsheet.Stores;

/// <summary>
/// The response to a failure of a store: 507 if its disk is full, 503 if it may recover by itself.
/// </summary>
/// <param name="Status">Status of the answer.</param>
/// <param name="Detail">A sentence that says what to do.</param>
internal readonly record struct StoreFailure(int Status, string Detail)
{
    // https://www.sqlite.org/rescode.html
    private const int SqliteBusy = 5;
    private const int SqliteReadOnly = 8;
    private const int SqliteIoError = 10;
    private const int SqliteCannotOpen = 14;

    private const int MongoOutOfDiskSpace = 14031;

    // What a router answers for a shard that it cannot use: HostUnreachable, HostNotFound, WriteConcernFailed,
    // NetworkTimeout, ShutdownInProgress, FailedToSatisfyReadPreference, PrimarySteppedDown,
    // NetworkInterfaceExceededTimeLimit, ExceededTimeLimit, SocketException, NotWritablePrimary, InterruptedAtShutdown,
    // InterruptedDueToReplStateChange, NotPrimaryNoSecondaryOk and NotPrimaryOrSecondary.
    private static readonly int[] ShardOutages =
    [
        6,
        7,
        64,
        89,
        91,
        133,
        189,
        202,
        262,
        9001,
        10107,
        11600,
        11602,
        13435,
        13436,
    ];

    private static readonly StoreFailure Full = new(
        StatusCodes.Status507InsufficientStorage,
        "The disk of the site is full, so the request was not stored. Free some space, then send it again."
    );

    private const string RetryAfterSeconds = "5";

    /// <summary>The store does not answer.</summary>
    public static readonly StoreFailure Unavailable = new(
        StatusCodes.Status503ServiceUnavailable,
        "The database does not answer, so it is unknown whether the request took effect. "
            + "Send it again in a few seconds."
    );

    /// <summary>The store answers, but rejects the site's credentials.</summary>
    public static readonly StoreFailure Refused = new(
        StatusCodes.Status503ServiceUnavailable,
        "The database rejects the user name or the password in ConnectionStrings__MongoDB."
    );

    /// <summary>Whether the disk is full.</summary>
    public bool IsFull => Status == StatusCodes.Status507InsufficientStorage;

    /// <summary>Answers a request with this failure.</summary>
    public Task WriteAsync(HttpContext context)
    {
        if (!IsFull)
            context.Response.Headers.RetryAfter = RetryAfterSeconds;
        context.Response.Headers.CacheControl = "no-store";
        return TypedResults.Problem(Detail, statusCode: Status).ExecuteAsync(context);
    }

    /// <summary>Returns the failure behind an exception, or null if no store failed.</summary>
    public static StoreFailure? FromException(Exception? exception) =>
        exception switch
        {
            null => null,
            DiskFullException => Full,
            SqliteException sqlite when SqliteReserve.IsNeeded(sqlite) => Full,
            SqliteException { SqliteErrorCode: SqliteBusy or SqliteReadOnly or SqliteIoError or SqliteCannotOpen } =>
                Unavailable,
            // Storage's response to Ingestion.
            HttpRequestException { StatusCode: HttpStatusCode.InsufficientStorage } => Full,
            IOException io when DiskFullException.IsReason(io) => Full,
            MongoException mongo when ListCodes(mongo).Contains(MongoOutOfDiskSpace) => Full,
            MongoException when DiskFullException.IsMentioned(exception.Message) => Full,
            MongoAuthenticationException => Refused,
            MongoConnectionException
            or MongoConnectionPoolPausedException
            or MongoWaitQueueFullException
            or MongoNotPrimaryException
            or MongoNodeIsRecoveringException
            or TimeoutException => Unavailable,
            MongoException mongo when ListCodes(mongo).Any(ShardOutages.Contains) => Unavailable,
            // The driver can throw this when it loses the primary. It checks our own arguments before an operation.
            ArgumentNullException { Source: "MongoDB.Driver", StackTrace: { } stack }
                when stack.Contains("MongoDB.Driver.OperationExecutor", StringComparison.Ordinal) => Unavailable,
            AggregateException many => many
                .InnerExceptions.Select(FromException)
                .FirstOrDefault(found => found is not null),
            _ => FromException(exception.InnerException),
        };

    private static IEnumerable<int> ListCodes(MongoException exception) =>
        exception switch
        {
            MongoCommandException command => [command.Code],
            MongoWriteException write => [write.WriteError?.Code ?? 0, write.WriteConcernError?.Code ?? 0],
            MongoBulkWriteException bulk =>
            [
                .. bulk.WriteErrors.Select(error => error.Code),
                bulk.WriteConcernError?.Code ?? 0,
            ],
            _ => [],
        };
}
