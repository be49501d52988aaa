using System.Formats.Tar;
using Broadsheet.Commands.Backup.Targets;
using Broadsheet.Commands.Discovery;

namespace Broadsheet.Commands.Backup;

/// <summary>Backups for a program that runs them itself, as Ingestion does on its schedule.</summary>
public static class SiteBackup
{
    /// <summary>Number of generations that are kept unless the operator names another.</summary>
    public const int DefaultKeep = 14;

    private static readonly TimeSpan LongestSilence = TimeSpan.FromMinutes(15);

    /// <summary>The reason why a target cannot work, or null. Neither reads nor writes the target.</summary>
    public static string? FindProblem(string target)
    {
        try
        {
            BackupTarget.ParseS3(target);
            return null;
        }
        catch (CommandException exception)
        {
            return exception.Message;
        }
    }

    /// <summary>Runs a backup and returns the bytes written. An exception's message is for the operator.</summary>
    /// <param name="api">Access to Ingestion itself.</param>
    /// <param name="siteUrl">The site's public URL, which names it in the backup.</param>
    /// <param name="target">A folder or <c>s3://bucket/prefix</c>.</param>
    /// <param name="keep">Number of generations to keep.</param>
    /// <param name="warn">Gets each problem that does not end the run.</param>
    /// <param name="cancellation">Ends the run.</param>
    public static Task<long> RunAsync(
        SiteAccess api,
        string siteUrl,
        string target,
        int keep,
        Action<string> warn,
        CancellationToken cancellation
    ) => RunAsync(api, siteUrl, target, keep, warn, null, cancellation);

    /// <summary>Writes a complete backup as a tar file with one folder. A failure leaves it without its end.</summary>
    public static async Task WriteTarAsync(
        SiteAccess api,
        string siteUrl,
        Stream output,
        string folder,
        CancellationToken cancellation
    )
    {
        var writer = new TarWriter(output, leaveOpen: true);
        await RunAsync(api, siteUrl, folder + ".tar", 1, _ => { }, new TarTarget(writer, folder), cancellation);
        await writer.DisposeAsync();
    }

    private static async Task<long> RunAsync(
        SiteAccess api,
        string siteUrl,
        string target,
        int keep,
        Action<string> warn,
        TarTarget? tar,
        CancellationToken cancellation
    )
    {
        using var site = SiteClient.Open(api);
        // The key of the site's own services counts only with this header.
        site.Http.DefaultRequestHeaders.Add("On-Behalf-Of", "schedule");
        // Nobody watches this run, and one that hangs would hold up all later ones.
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(LongestSilence);
        var run = new BackupRun(site, target, _ => limit.CancelAfter(LongestSilence), warn, tar);
        try
        {
            await run.RunAsync(siteUrl, keep, limit.Token);
            return run.WrittenBytes;
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            throw new CommandException($"The backup made no progress for {LongestSilence.TotalMinutes} minutes.");
        }
    }
}
