using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site;
using MassTransit;
using Microsoft.Extensions.Options;

namespace Broadsheet.Publication.Mirrors;

/// <summary>The configured mirrors and their states.</summary>
internal sealed partial class MirrorService(
    MirrorStore store,
    SiteRecordStore records,
    IOptions<SiteOptions> site,
    IBus bus,
    TimeProvider time,
    ILogger<MirrorService> logger
)
{
    private static readonly TimeSpan AnnouncementTimeout = TimeSpan.FromSeconds(3);

    /// <summary>The configured mirrors by host name.</summary>
    public IReadOnlyDictionary<string, Uri> Addresses { get; } = site.Value.MirrorsByHost();

    /// <summary>Lists the mirrors with their states, for operators.</summary>
    public async Task<IReadOnlyList<MirrorReport>> ListAsync(CancellationToken cancellation)
    {
        var states = await store.ReadSnapshotAsync(cancellation);
        return
        [
            .. Addresses
                .Select(mirror => (Address: mirror.Value, State: states.FindOrNew(mirror.Key)))
                .Select(mirror => new MirrorReport(
                    mirror.State.Host,
                    mirror.Address.GetLeftPart(UriPartial.Authority),
                    mirror.State.On,
                    mirror.State.Reachable,
                    mirror.State.On ? mirror.State.Problem : null,
                    mirror.State.Since
                )),
        ];
    }

    /// <summary>The stored states, for backups.</summary>
    public async Task<IReadOnlyList<MirrorState>> ListStatesAsync(CancellationToken cancellation) =>
        (await store.ReadSnapshotAsync(cancellation)).Mirrors;

    /// <summary>The state of all mirrors, for other services.</summary>
    public async Task<MirrorsChanged> GetStateAsync(CancellationToken cancellation) =>
        ToEvent(await store.ReadSnapshotAsync(cancellation));

    /// <summary>Brings the site record up to a state. It writes nothing if the record has that state.</summary>
    public Task ShareAsync(MirrorsChanged state, CancellationToken cancellation) =>
        records.UpdateAsync<MirrorsChanged>(
            SiteRecordKinds.Mirrors,
            MirrorsChanged.Key,
            known => state.Replaces(known) ? state : known,
            cancellation
        );

    /// <summary>Stores a change, then publishes it. Returns false if the broker cannot take the event now.</summary>
    public async Task<bool> ChangeAsync(
        string host,
        Func<MirrorState, MirrorState> change,
        CancellationToken cancellation
    )
    {
        var state = ToEvent(await store.ChangeAsync(host, change, cancellation));
        await ShareAsync(state, cancellation);
        using var timeout = new CancellationTokenSource(AnnouncementTimeout, time);
        try
        {
            // Also if nothing has changed, since a second request may mean that the first did not reach every process.
            await bus.PublishCancellableAsync(state, timeout.Token);
            return true;
        }
        catch (Exception exception) when (!cancellation.IsCancellationRequested)
        {
            Log.NotTold(logger, exception);
            return false;
        }
    }

    private MirrorsChanged ToEvent(MirrorRecord states) =>
        new()
        {
            Mirrors =
            [
                .. states.Mirrors.Select(state => new Mirror
                {
                    Host = state.Host,
                    On = state.On,
                    Reachable = state.Reachable,
                }),
            ],
            Secret = states.Secret,
            Revision = states.Revision,
            ChangedAt = time.Now(),
        };

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Could not announce the new state of mirrors; gateways and Rendering ask for it regularly"
        )]
        public static partial void NotTold(ILogger logger, Exception exception);
    }
}
