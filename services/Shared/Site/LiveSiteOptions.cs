using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Broadsheet.Site;

/// <summary>
/// Builds <see cref="SiteOptions"/> anew when a site record changes that they are made of. So a caller must not keep
/// the value beyond one request or event.
/// </summary>
internal sealed partial class LiveSiteOptions(
    IOptionsFactory<SiteOptions> factory,
    SiteRecords records,
    ILogger<LiveSiteOptions> logger
) : IOptions<SiteOptions>
{
    private static readonly string[] Kinds =
    [
        SiteRecordKinds.Address,
        SiteRecordKinds.Settings,
        SiteRecordKinds.Section,
        SiteRecordKinds.Author,
        SiteRecordKinds.Language,
    ];

    private readonly Lock gate = new();
    private volatile Snapshot? current;

    public SiteOptions Value => current is { } known && known.Revision == records.Revision ? known.Value : Refresh();

    private SiteOptions Refresh()
    {
        lock (gate)
        {
            var (known, revision) = (current, records.Revision);
            var value = known is null || Kinds.Max(records.GetRevision) > known.Revision ? Create(known) : known.Value;
            current = new(value, revision);
            return value;
        }
    }

    // Stored values were valid when they were saved, but the publication's file may have changed since.
    private SiteOptions Create(Snapshot? last)
    {
        try
        {
            return factory.Create(Options.DefaultName);
        }
        catch (OptionsValidationException exception) when (last is not null)
        {
            Log.Invalid(logger, exception.Message);
            // A copy often has another configuration, and must know that it is one all the same.
            last.Value.UseAddressRecord(records);
            return last.Value;
        }
    }

    private sealed record Snapshot(SiteOptions Value, long Revision);

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Error,
            Message = "The newsroom's settings conflict with the configuration and are not applied: {Problems}"
        )]
        public static partial void Invalid(ILogger logger, string problems);
    }
}
