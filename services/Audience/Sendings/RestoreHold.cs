using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Sendings;

/// <summary>
/// Stops digests, notifications and new subscriptions after a restore, until a person says that this site is the one
/// that sends. The restore may be a rehearsal, or the original may still run.
/// </summary>
internal sealed class RestoreHold(DocumentCollection<Marker> markers, TimeProvider time)
{
    private const string Id = "hold";

    private volatile bool isOn;

    /// <summary>A sentence for <c>status</c> and <c>doctor</c>, as of the last look.</summary>
    public string? Warning =>
        isOn
            ? "Digests, notifications and new subscriptions are on hold after a restore. "
                + "Release them at /newsroom/newsletters."
            : null;

    /// <summary>Restores a record of somebody who gets messages, after the hold is on.</summary>
    public static Func<IServiceProvider, T, CancellationToken, Task> RestoreAsync<T>(DocumentSchema<T> schema)
        where T : class, IDocument =>
        async (services, record, cancellation) =>
        {
            await services.GetRequiredService<RestoreHold>().BeginAsync(cancellation);
            await services
                .GetRequiredService<DocumentCollection<T>>()
                .UpsertAsync(record.Id, known => known is null ? record : schema.Merge!(known, record), cancellation);
        };

    public async Task<bool> IsOnAsync(CancellationToken cancellation) =>
        isOn = await markers.FindAsync(Id, cancellation) is not null;

    public async Task ReleaseAsync(CancellationToken cancellation)
    {
        await markers.RemoveAsync(Id, cancellation);
        isOn = false;
    }

    public async Task BeginAsync(CancellationToken cancellation)
    {
        if (!await IsOnAsync(cancellation))
            await markers.UpsertAsync(Id, known => known ?? new(Id, "", time.Now()), cancellation);
        isOn = true;
    }
}
