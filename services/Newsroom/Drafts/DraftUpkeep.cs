using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>Removes old saves, versions and presence once an hour.</summary>
internal sealed class DraftUpkeep(IServiceProvider services, TimeProvider time)
    : Job(new("draft-upkeep", Interval) { FirstPause = Interval, ExclusiveIn = NewsroomService.Name })
{
    // A browser that was offline for longer cannot merge its steps. It stores their words as a comment.
    private static readonly TimeSpan SaveRetention = TimeSpan.FromDays(14);
    private static readonly TimeSpan Interval = TimeSpan.FromHours(1);

    public override async Task RunAsync(CancellationToken stopping)
    {
        await RemoveAsync(DraftSave.ByTime, SaveRetention, stopping);
        await RemoveAsync(DraftVersion.ByKept, DraftHistory.Retention, stopping);
        await RemoveAsync(DraftPresence.BySeen, Interval, stopping);
    }

    private Task RemoveAsync<T>(DocumentField<T, DateTimeOffset> field, TimeSpan age, CancellationToken stopping)
        where T : class, IDocument =>
        services.GetRequiredService<DocumentCollection<T>>().RemoveAsync(field.LessThan(time.Now() - age), stopping);
}
