using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Views;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;

namespace Broadsheet.Rendering.Newsletters;

/// <summary>The plans that a reader can buy or change to. For an article, only those that open it.</summary>
internal sealed class OfferView(PageContext context, AccountView view, Article? article)
{
    private readonly PriceText prices = new(context.Strings, view.Language);
    private readonly AccountVisit visit = (view.Visit ?? new(view.Language)) with { Plan = null, Next = null };

    public string Title => view.Membership is null ? Strings.BecomeMember : Strings.ChangePlan;

    /// <summary>The plan that the reader has chosen; null if there is none, or it does not open the article.</summary>
    public MemberPlan? Chosen => MemberPlan.Find(ListOpening(), view.Visit?.Plan);

    private UiStrings Strings => context.Strings;

    public SafeHtml Render()
    {
        if (view.TakesPayments && Chosen is { } plan)
            return SafeHtml.Join([RenderIntroduction(), RenderChoice(), RenderConfirmation(plan)]);
        // Tiers that are not for sale are listed if there are no others, since their descriptions may say how to join.
        var sold = ListOpening().FindAll(tier => tier.IsSold());
        var cards = (sold is [] ? ListOpening() : sold).Select(RenderTier);
        var unsold = SafeHtml.If(sold is [] || !view.TakesPayments, () =>
            SafeHtml.Format($"<p>{Strings.NotForSale}</p>")
        );
        var signIn = SafeHtml.If(view.Member is null, () =>
            SafeHtml.Format($"<p><a href=\"{visit.GetUrl(AccountPaths.SignIn)}\">{Strings.SignIn}</a></p>")
        );
        return SafeHtml.Format($"{RenderIntroduction()}{unsold}<div class=\"offers\">{cards}</div>{signIn}");
    }

    /// <summary>The chosen plan, as each page on the way to the payment repeats it.</summary>
    public SafeHtml RenderChoice()
    {
        if (Chosen is not { } plan)
            return SafeHtml.None;
        return SafeHtml.Format(
            $"""
            <div class="chosen"><div class="entry">
            <p><b><bdi>{plan.Tier.Name}</bdi></b><br>{prices.RenderPrice(plan.Price, plan.PeriodsPerYear)}</p>
            <p><a href="{visit.GetUrl(AccountPaths.Join)}">{Strings.ComparePlans}</a></p></div>
            {RenderTerms(plan.Tier)}</div>
            """
        );
    }

    private List<TierOptions> ListOpening() => context.Site.Tiers.FindAll(tier => tier.Opens(article?.RestrictedTo));

    private SafeHtml RenderTerms(TierOptions tier) =>
        prices.RenderTerms(
            tier,
            view.Membership?.IsTaxAdded ?? (context.Site.Tax == TaxMode.Exclusive),
            hasTrial: !view.HasSubscribed && view.Membership is null
        );

    private SafeHtml RenderIntroduction()
    {
        var lines = new List<SafeHtml>();
        if (article is not null)
            lines.Add(SafeHtml.Format($"<p><a href=\"{article.Path}\"><bdi>{article.Headline}</bdi></a></p>"));
        var held = (view.Member?.Grants ?? [])
            .Select(grant => context.Site.FindTier(grant.Tier)?.Name ?? grant.Tier)
            .Distinct()
            .ToList();
        if (held.Count > 0)
            lines.Add(SafeHtml.Format($"<p>{Strings.CurrentPlan}: <b><bdi>{string.Join(", ", held)}</bdi></b></p>"));
        if (held.Count > 0 && article?.RestrictedTo is not null && view.Notice is null)
            lines.Add(SafeHtml.Format($"<p>{Strings.WrongTier}</p>"));
        if (view.Membership is not null)
            lines.Add(SafeHtml.Format($"<p>{Strings.ChangePlanText}</p>"));
        return SafeHtml.Join(lines);
    }

    private SafeHtml RenderConfirmation(MemberPlan plan)
    {
        var answer = SafeHtml.If(view.Notice is AccountNotice.TierHeld or AccountNotice.EndsEarlier, () =>
            SafeHtml.Format($"<input type=\"hidden\" name=\"confirmed\" value=\"true\">")
        );
        return SafeHtml.Format(
            $"""
            <form method="post" action="{visit.GetUrl(AccountPaths.Join)}">{answer}
            <input type="hidden" name="tier" value="{plan.Tier.Id}">
            <button name="interval" value="{plan.Interval}">{Strings.ContinueToPayment}</button></form>
            """
        );
    }

    private SafeHtml RenderTier(TierOptions tier)
    {
        var description = SafeHtml.If(tier.Description is not null, () =>
            SafeHtml.Format($"<p><bdi>{tier.Description}</bdi></p>")
        );
        var lines = SafeHtml.Join((tier.Benefits ?? []).Select(line => SafeHtml.Format($"<li><bdi>{line}</bdi></li>")));
        var benefits = SafeHtml.If(!lines.IsEmpty, () => SafeHtml.Format($"<ul>{lines}</ul>"));
        return SafeHtml.Format(
            $"""
            <section class="offer"><h2><bdi>{tier.Name}</bdi></h2>{description}{benefits}
            <form method="post" action="{visit.GetUrl(AccountPaths.Join)}">{RenderTerms(tier)}
            <input type="hidden" name="tier" value="{tier.Id}">
            <div class="plans">{tier.ListPlans().Select(RenderPlan)}</div></form></section>
            """
        );
    }

    private SafeHtml RenderPlan(MemberPlan plan)
    {
        if (view.Membership is { } current && plan.Matches(current))
        {
            var price = prices.RenderPrice(current.Price, current.PeriodsPerYear);
            return SafeHtml.Format($"<p><span>{price}</span> <small>{Strings.CurrentPlan}</small></p>");
        }
        var label = prices.RenderPlan(plan, view.Membership);
        return view.TakesPayments
            ? SafeHtml.Format($"<button name=\"interval\" value=\"{plan.Interval}\">{label}</button>")
            : SafeHtml.Format($"<p>{label}</p>");
    }
}
