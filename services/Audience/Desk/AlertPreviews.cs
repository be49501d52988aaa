using Broadsheet.Audience.Push;
using Broadsheet.Audience.Sendings;
using Broadsheet.Clients.Audience;
using Broadsheet.Clients.Rendering;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Site;
using Broadsheet.Site.Newsletters;
using Broadsheet.Site.Terms;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Desk;

/// <summary>Tells editors whom an article's notification would reach, and with which words.</summary>
internal sealed class AlertPreviews(
    SendingStore store,
    PushChannel channel,
    RenderingServiceClient rendering,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    public async Task<AlertPreview> CreateAsync(Article article, CancellationToken cancellation)
    {
        var planned = new Sending
        {
            Id = PushPlanner.GetId(article.Id),
            Kind = MessageKind.Article,
            IsBreaking = article.Urgency == 1,
            Language = site.Value.GetEditionLanguage(article.Language),
            Articles = article.Id,
            Sections = [SectionLimit.ToPath(article.Section)],
            Due = time.Now(),
        };
        var sent = await store.FindAsync(planned.Id, cancellation) is { IsBegun: true } known ? known : null;
        var isOpen = sent is null || (planned.IsBreaking && !sent.IsBreaking);
        var devices = isOpen ? await channel.CountFurtherAsync(planned, sent, cancellation) : 0;
        var order = new MessageOrder(MessageKind.Article, planned.Language, [], [article.Id], Token: null)
        {
            Draft = article with { Alert = null },
        };
        var message = (await rendering.RenderMessageAsync(order, cancellation).CatchOutageAsync()).Value;
        return new(devices, sent is not null, message?.Subject, message?.Summary);
    }
}
