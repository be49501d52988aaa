using Broadsheet.Audience.Payments;
using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Account;

/// <summary>Leads a reader from an article to a plan that opens it, and back.</summary>
internal sealed class JoinForms(
    Visitor visitor,
    PaymentForms payments,
    StripeApi stripe,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    public async Task<IResult> OfferAsync()
    {
        // Without tiers, signing in is all that joining takes.
        if (site.Value.Tiers is [])
            return visitor.Redirect(AccountPaths.Me);
        if (visitor.Member is null && visitor.Visit.Plan is not null && stripe.IsConfigured)
            return visitor.AskToSignIn("join");
        return IsOpen((await visitor.FindStoryAsync()).Value)
            ? ReturnToArticle()
            : await visitor.ShowAsync(AccountStep.Join);
    }

    /// <summary>Goes on with the plan that was chosen before a sign-in. A member first sees the current one.</summary>
    public async Task<IResult> ResumeAsync()
    {
        var plan = MemberPlan.Find(site.Value.Tiers, visitor.Visit.Plan);
        visitor.Choose(plan);
        var isNew = visitor.Member?.ListGrants(time.Now()) is [];
        return isNew ? await OrderAsync(plan, isConfirmed: false, accepted: null) : visitor.Redirect(AccountPaths.Join);
    }

    public Task<IResult> JoinAsync(IFormCollection form) =>
        OrderAsync(
            MemberPlan.Find(site.Value.Tiers, $"{form["tier"]}.{form["interval"]}"),
            form.ContainsKey("confirmed"),
            form.ContainsKey("asked") ? form["terms"].ToString() : form["terms"].FirstOrDefault()
        );

    private async Task<IResult> OrderAsync(MemberPlan? plan, bool isConfirmed, string? accepted)
    {
        if (plan is null)
            return await visitor.ShowMissingAsync();
        var found = await visitor.FindStoryAsync();
        if (found.Problem is { Status: not StatusCodes.Status404NotFound })
            return await visitor.ShowAsync(AccountStep.Join, AccountNotice.TryLater);
        if (IsOpen(found.Value))
            return ReturnToArticle();
        if (!plan.Tier.Opens(found.Value?.RestrictedTo))
            return await visitor.ShowAsync(AccountStep.Join, AccountNotice.WrongTier);
        visitor.Choose(plan);
        if (visitor.Member is null)
            return visitor.AskToSignIn("join");
        // The reader may have come for that article alone.
        if (!found.Ok && visitor.Visit.Article is not null)
        {
            var view = visitor.CreateView(AccountStep.Join, AccountNotice.NoticeGone);
            return await visitor.ShowAsync(view with { Visit = visitor.Visit with { Article = null } });
        }
        var offers = (visitor.Visit with { Plan = null }).GetUrl(AccountPaths.Join);
        var order = new CheckoutOrder(plan.Tier.Name, plan, plan.Price, plan.Interval, payments.PaidPath, offers);
        return await payments.CheckOutAsync(order with { IsConfirmed = isConfirmed }, accepted, notice =>
            RejectAsync(notice, wasAsked: accepted is not null)
        );
    }

    // The page of the chosen plan asks for consent. Until the reader has seen it, its lack is no error.
    private async Task<IResult> RejectAsync(AccountNotice notice, bool wasAsked) =>
        notice == AccountNotice.ConsentNeeded && !wasAsked
            ? visitor.Redirect(AccountPaths.Join)
            : await visitor.ShowAsync(AccountStep.Join, notice);

    private bool IsOpen(RenderedMessage? story) => story?.RestrictedTo is not null && visitor.MayRead(story);

    private IResult ReturnToArticle() => Results.Redirect((visitor.Visit with { Next = null }).GetDestination());
}
