using Broadsheet.Contracts;

namespace Broadsheet.Hosting.Messaging;

/// <summary>Reacts to changed site records, for example by evicting pages. Register it as a singleton.</summary>
public interface ISiteRecordListener
{
    /// <summary>
    /// Called with records of all kinds once this process shows them, also after its start. If a listener throws, all
    /// are called again later. It must not change site records.
    /// </summary>
    Task OnChangedAsync(IReadOnlyList<SiteRecord> changed, CancellationToken cancellation);
}
