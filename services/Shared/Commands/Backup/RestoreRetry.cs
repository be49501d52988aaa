using System.Net;
using System.Net.Sockets;

namespace Broadsheet.Commands.Backup;

/// <summary>Carries a restore over a short outage of the site, and says how to go on after a longer one.</summary>
internal static class RestoreRetry
{
    public static readonly IReadOnlyList<TimeSpan> Pauses =
    [
        TimeSpan.FromSeconds(1),
        TimeSpan.FromSeconds(2),
        TimeSpan.FromSeconds(4),
        TimeSpan.FromSeconds(8),
    ];

    /// <summary>Runs a restore. Each of its requests can be repeated, as <c>--continue</c> repeats them all.</summary>
    public static async Task<int> RunAsync(SiteClient site, IReadOnlyList<TimeSpan> pauses, Func<Task<int>> restore)
    {
        site.Retries.Pauses = pauses;
        try
        {
            return await restore();
        }
        catch (Exception exception) when (DescribeFailure(exception, site.Retries.HasSentChange) is { } failure)
        {
            // Before the first change, --continue would only switch off the check for an empty site.
            throw new CommandException(
                site.Retries.HasSentChange
                    ? $"The restore is not complete. {failure} Run broadsheet doctor, then repeat it with --continue."
                    : $"Nothing was changed. {failure} Run broadsheet doctor, then repeat the restore."
            );
        }
    }

    // Null for an exception that is no failure of the site, or whose own advice is right.
    private static string? DescribeFailure(Exception exception, bool hasSentChange) =>
        exception switch
        {
            // The rest of the message advises a client of the API to repeat one request.
            CommandException { Status: { } status } when RetryHandler.IsUnanswered((HttpStatusCode)status) => exception
                .Message.Split(". ")[0]
                .TrimEnd('.') + ".",
            CommandException { Status: >= 500 or 408 or 429 } => exception.Message,
            CommandException { IsUnreachable: true } when hasSentChange => "The site no longer answers.",
            HttpRequestException or HttpIOException or IOException { InnerException: SocketException } =>
                "The connection to the site broke.",
            _ => null,
        };
}
