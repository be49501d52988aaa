using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.Newsletters;
using Broadsheet.Newsroom.People;

namespace Broadsheet.Newsroom.Drafts.Pages;

/// <summary>Lets an editor preview and test a draft as a newsletter.</summary>
internal sealed class DraftMail(DraftStore store, DraftPreview preview, MailProofs proofs)
{
    public static void Map(RouteGroupBuilder pages)
    {
        var group = pages.MapNewsletterGroup();
        group.MapGet("/test/{id}", (string id, DraftMail mail) => mail.ShowAsync(id, null));
        group.MapPost("/test/{id}", (string id, IFormCollection form, DraftMail mail) => mail.ShowAsync(id, form));
        group.MapGet("/preview/{id}", async (string id, DraftMail mail, MailProofs proofs) =>
            await proofs.PreviewAsync(await mail.CreateOrderAsync(id))
        );
    }

    private async Task<IResult> ShowAsync(string id, IFormCollection? form)
    {
        var order = await CreateOrderAsync(id);
        if (!order.Ok)
            return PageResults.Error(order.Problem);
        var tested = form is null ? default : await proofs.TestAsync(order, form);
        return PageResults.RenderForm<SendPage>(
            new
            {
                DraftId = id,
                order.Value.Draft!.Headline,
                Chosen = form?.GetText("newsletter"),
                Reader = form?.GetText("reader"),
                Done = tested.Value,
            },
            tested.Problem
        );
    }

    private async Task<Result<SendingOrder>> CreateOrderAsync(string id)
    {
        var draft = await store.FindAsync(id, CancellationToken.None);
        var article = draft.Ok ? await preview.CreateArticleAsync(draft.Value) : draft.Problem;
        return article.Then<SendingOrder>(found => new SendingOrder("", found.Id) { Draft = found });
    }
}
