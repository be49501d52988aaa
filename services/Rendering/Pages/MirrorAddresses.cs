using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site;
using Broadsheet.Site.Addresses;
using MassTransit;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Pages;

/// <summary>
/// The mirrors that pages link to: those that are switched on and that Ingestion's check has reached.
/// </summary>
internal sealed partial class MirrorAddresses(
    IOptions<SiteOptions> site,
    TimeProvider time,
    ILogger<MirrorAddresses> logger
)
{
    private readonly IReadOnlyDictionary<string, Uri> configuredAddresses = site.Value.MirrorsByHost();
    private readonly Lock gate = new();
    private MirrorsChanged? lastState;
    private volatile IReadOnlyList<string> reachableAddresses = [];

    /// <summary>Absolute addresses without a trailing slash, in the order of the configuration.</summary>
    public IReadOnlyList<string> Addresses => reachableAddresses;

    /// <summary>The list for browsers; null until the state is known, since an empty one deletes theirs.</summary>
    public MirrorList? CreateList()
    {
        lock (gate)
        {
            if (lastState is null && configuredAddresses.Count > 0)
                return null;
            return new(Addresses.Count == 0 ? [] : [.. Addresses, site.Value.AddressOf("")], time.Now());
        }
    }

    /// <summary>
    /// Applies a state of the mirrors unless a newer one is known. If the addresses change, it drops the pages that
    /// show them from the gateways.
    /// </summary>
    /// <param name="state">The state that Ingestion announced.</param>
    /// <param name="bus">The bus on which <see cref="PagesChanged"/> is published.</param>
    /// <param name="alwaysPublish">Publishes even without a change: the last attempt may have crashed.</param>
    /// <param name="cancellation">Cancels the publishing; the next event repeats it.</param>
    public async Task ApplyAsync(
        MirrorsChanged state,
        IPublishEndpoint bus,
        bool alwaysPublish,
        CancellationToken cancellation
    )
    {
        var mustPublish = alwaysPublish;
        lock (gate)
        {
            if (lastState is null || lastState.Revision < state.Revision || lastState.Secret != state.Secret)
            {
                lastState = state;
                IReadOnlyList<string> addresses =
                [
                    .. configuredAddresses
                        .Where(configured =>
                            state.Mirrors.Any(mirror =>
                                mirror.Host == configured.Key && mirror is { On: true, Reachable: true }
                            )
                        )
                        .Select(configured => configured.Value.GetLeftPart(UriPartial.Authority)),
                ];
                if (!addresses.SequenceEqual(reachableAddresses))
                {
                    mustPublish = true;
                    Log.Changed(logger, addresses.Count == 0 ? "none" : string.Join(", ", addresses));
                }
                reachableAddresses = addresses;
            }
        }
        if (mustPublish)
            await bus.PublishCancellableAsync(
                new PagesChanged { Tags = [PageTags.Mirrors], ChangedAt = time.Now() },
                cancellation
            );
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Information, Message = "Pages now link to these mirrors: {Mirrors}")]
        public static partial void Changed(ILogger logger, string mirrors);
    }
}
