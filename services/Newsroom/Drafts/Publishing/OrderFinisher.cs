using Broadsheet.Hosting.Jobs;
using Broadsheet.Newsroom.Access;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>Finishes the orders that a crash or an outage has left, in the name of whoever gave them.</summary>
internal sealed class OrderFinisher(
    DocumentCollection<StoredOrder> records,
    OrderStore orders,
    IServiceScopeFactory scopes,
    IHttpContextAccessor requests,
    IOptions<SiteOptions> site,
    TimeProvider time
) : Job(new("publish-orders", TimeSpan.FromSeconds(5)) { IsPolling = true })
{
    private readonly DueWatch<StoredOrder> watch = new(records, _ => new() { IsScan = true }, time);

    public override async Task RunAsync(CancellationToken stopping)
    {
        // One order that fails must not hold up the others.
        var left = await records.ScanAsync(stopping);
        await Task.WhenAll(left.Select(order => FinishAsync(order.Id, stopping)));
    }

    protected override Task<bool> MayBeDueAsync(CancellationToken stopping) => watch.MayBeDueAsync(stopping);

    private async Task FinishAsync(string id, CancellationToken stopping)
    {
        await using var lease = await orders.ClaimAsync(id, stopping);
        if (lease is null)
            return;
        // The newsroom's services take their actor, language and cancellation from a request.
        await using var scope = scopes.CreateAsyncScope();
        var request = new DefaultHttpContext { RequestServices = scope.ServiceProvider, RequestAborted = lease.Token };
        request.Features.Set(CreateActor(lease.Record.By));
        requests.HttpContext = request;
        await scope.ServiceProvider.GetRequiredService<OrderRunner>().ResumeAsync(lease);
    }

    private Actor CreateActor(StoredOrder.Orderer by) =>
        new(by.Id, by.Name, by.Permissions, by.Sections)
        {
            Language = by.Language,
            IsReviewed = by.IsReviewed,
            NameDefaultSection = language => DefaultSection.GetName(site.Value, language),
            ResolveSection = site.Value.GetTaxonomy().ResolveSectionPath,
        };
}
