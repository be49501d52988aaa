using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;

namespace Broadsheet.Newsroom.Connections;

/// <summary>The page that connects Stripe. Only Audience keeps the key.</summary>
internal sealed class StripeForms(ConnectionClient audience, ConnectionChanges changes)
{
    public const string Url = "/newsroom/payments";

    public async Task<IResult> ShowAsync(string? done, Problem? problem = null)
    {
        var state = await audience.ReadStripeAsync();
        if (!state.Ok)
            return PageResults.Error(state.Problem);
        return PageResults.RenderForm<PaymentsPage>(new { State = state.Value, done }, problem);
    }

    public async Task<IResult> SaveAsync(IFormCollection form)
    {
        if (await changes.ConfirmAsync(form) is { } unconfirmed)
            return await ShowAsync(null, unconfirmed);

        var isRemoval = form.ContainsKey("remove");
        var order = new StripeOrder
        {
            Key = form.GetText("key"),
            WebhookSecret = form.GetText("webhookSecret"),
            IsUntested = !ConnectionChanges.IsTested(form),
        };
        var changed = await (isRemoval ? audience.DisconnectStripeAsync() : audience.ConnectStripeAsync(order));
        // Audience of release 0.6 has the code as the detail.
        if (changed.Problem is { Code: null, Status: StatusCodes.Status400BadRequest } refusal)
            return await ShowAsync(null, refusal with { Code = refusal.Detail });
        if (!changed.Ok)
            return await ShowAsync(null, changed.Problem);

        await changes.AnnounceAsync(isRemoval ? "stripe.removed" : "stripe.saved", changed.Value.Mode, Url);
        return ConnectionChanges.Finish(form, Url, "stripeSaved");
    }
}
