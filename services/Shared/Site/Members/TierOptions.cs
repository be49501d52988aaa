using Broadsheet.Contracts;
using Broadsheet.Site.Newsletters;

namespace Broadsheet.Site.Members;

/// <summary>
/// A kind of membership, to which articles can be restricted. It can have <see cref="MaxBenefits"/> benefits of
/// <see cref="MaxBenefitLength"/> characters each, and a trial of up to <see cref="MaxTrialDays"/> days.
/// </summary>
public sealed class TierOptions
{
    private const int MaxBenefits = 20;
    private const int MaxBenefitLength = 200;
    private const int MaxTrialDays = 730;

    /// <summary>
    /// Names it in grants and articles, so it must never change: lower-case letters, digits and hyphens.
    /// </summary>
    public string Id { get; set; } = "";

    /// <summary>The name that readers see.</summary>
    public string Name { get; set; } = "";

    /// <summary>One sentence that says what members get.</summary>
    public string? Description { get; set; }

    /// <summary>The lines of its offer, each with one thing that members get.</summary>
    public List<string>? Benefits { get; set; }

    /// <summary>The free days of a reader's first subscription; by default none.</summary>
    public int? TrialDays { get; set; }

    /// <summary>The ISO 4217 code of its prices, such as <c>EUR</c>.</summary>
    public string? Currency { get; set; }

    /// <summary>The price of a month in the currency's smallest unit, such as cents; by default not for sale.</summary>
    public long? MonthlyPrice { get; set; }

    /// <summary>The price of a year in the currency's smallest unit; by default not for sale.</summary>
    public long? YearlyPrice { get; set; }

    /// <summary>Ids of products at Stripe whose subscriptions also give this tier, such as those of Ghost.</summary>
    public List<string> StripeProducts { get; set; } = [];

    /// <summary>A valid id for the slug that a tier has in another system.</summary>
    public static string DeriveId(string slug) =>
        slug is AccessLevels.Members or AccessLevels.Paid
            ? slug + "-tier"
            : string.Concat(
                slug.ToLowerInvariant()
                    .Take(NewsletterOptions.MaxId)
                    .Select(sign => char.IsAsciiLetterOrDigit(sign) ? sign : '-')
            );

    /// <summary>The first fault of a list, with the number of its entry; null if there is none.</summary>
    public static Problem? FindProblem(IReadOnlyList<TierOptions> tiers) =>
        tiers
            .Select((tier, at) => Check(tier, tiers.Take(at))?.InEntry(at))
            .FirstOrDefault(problem => problem is not null);

    public bool IsSold() => ListPlans().Any();

    public IEnumerable<MemberPlan> ListPlans()
    {
        if (MonthlyPrice is { } monthly)
            yield return new(this, "month", new(monthly, Currency!));
        if (YearlyPrice is { } yearly)
            yield return new(this, "year", new(yearly, Currency!));
    }

    /// <summary>Whether its members may read an article with a restriction, or with none.</summary>
    public bool Opens(IReadOnlyList<string>? restrictedTo) =>
        restrictedTo is null or [] || AccessLevels.Admit(restrictedTo, AccessLevels.ForTiers([Id]));

    private static Problem? Check(TierOptions? tier, IEnumerable<TierOptions> earlier)
    {
        if (tier is null)
            return new Problem("give an object.");
        if (NewsletterOptions.CheckLabels(tier.Id, tier.Name, tier.Description, "supporter") is { } problem)
            return problem;
        if (tier.Id is AccessLevels.Members or AccessLevels.Paid)
            return new Problem($"the id {tier.Id} is reserved. Choose another.")
                .WithCode("taken", ("value", tier.Id))
                .At("id");
        if (earlier.Any(other => other.Id == tier.Id))
            return new Problem($"another tier has the id {tier.Id}.").WithCode("taken", ("value", tier.Id)).At("id");
        var maximum = Currencies.GetMaximum(tier.Currency);
        if (tier.ListPlans().Any(plan => plan.Price.Amount < 1 || plan.Price.Amount > maximum))
            return new Problem(
                $"give each price as 1 to {maximum} of the currency's smallest unit, or leave it out."
            ).WithCode("tier.price");
        if (tier.TrialDays is < 0 or > MaxTrialDays)
            return new Problem($"give a trial of at most {MaxTrialDays} days.")
                .WithCode("range", ("minimum", 0), ("maximum", MaxTrialDays))
                .At("trialDays");
        if (
            tier.Benefits is { } benefits
            && (
                benefits.Count > MaxBenefits
                || benefits.Exists(line => line is not { Length: > 0 and <= MaxBenefitLength })
            )
        )
            return new Problem($"give at most {MaxBenefits} benefits of 1 to {MaxBenefitLength} characters.")
                .WithCode("entries", ("count", MaxBenefits), ("length", MaxBenefitLength))
                .At("benefits");
        if (tier is not { Currency: null, MonthlyPrice: null, YearlyPrice: null } && !Money.IsCurrency(tier.Currency))
            return Money.CurrencyAdvice.At("currency");
        return
            tier.StripeProducts is not { Count: <= 50 }
            || tier.StripeProducts.Exists(id => id is not { Length: > 0 and <= 255 })
            ? new Problem("give at most 50 ids of Stripe products, such as prod_123.")
                .WithCode("tooMany", ("count", 50))
                .At("stripeProducts")
            : null;
    }
}
