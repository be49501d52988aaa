using System.Text.Json;
using Broadsheet.Clients.Audience;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Newsroom.Settings;
using Broadsheet.Site.Members;

namespace Broadsheet.Newsroom.Members;

/// <summary>The forms for tiers, accounts and donations. They are part of the site's settings.</summary>
internal sealed class TierForms(
    IngestionClient api,
    MemberClient members,
    MemberForms list,
    AuditLog audit,
    Actor actor,
    UiText text
)
{
    private const string SavedUrl = MembershipRoutes.Url + "?done=saved";

    public async Task<IResult> ShowAsync(string? id, IFormCollection? typed = null, Problem? problem = null)
    {
        var current = await api.Settings.ReadAsync();
        if (!current.Ok)
            return PageResults.Error(current.Problem);
        var tier = string.IsNullOrEmpty(id) ? new() : current.Value.Settings.Tiers?.FirstOrDefault(one => one.Id == id);
        return tier is null
            ? PageResults.Error(new(text["members.unknownTier"], StatusCodes.Status404NotFound))
            : PageResults.Render<TierPage>(
                new
                {
                    tier,
                    typed,
                    current.Value.Version,
                    Error = problem?.Detail,
                },
                problem?.Status ?? StatusCodes.Status200OK
            );
    }

    public async Task<IResult> SaveAsync(IFormCollection form) =>
        await TrySaveAsync(form) is { } problem
            ? await ShowAsync(form.GetText("edited"), form, problem)
            : Results.Redirect(SavedUrl);

    public async Task<IResult> SaveOptionsAsync(IFormCollection form)
    {
        var currency = form.GetText("donationCurrency").ToUpperInvariant();
        var problem = currency == "" ? null : await RequireAsync(overview => overview.HasStripe, "members.needsStripe");
        problem ??= await ChangeAsync(
            new { Accounts = form.ContainsKey("accounts"), DonationCurrency = currency },
            version: 0
        );
        return problem is null ? Results.Redirect(SavedUrl) : await list.ListAsync(problem: problem);
    }

    /// <summary>Adds tiers. One that the site has keeps its name and prices, and gains the Stripe products.</summary>
    public async Task<Problem?> MergeAsync(List<TierOptions> imported)
    {
        var current = await api.Settings.ReadAsync();
        if (!current.Ok)
            return current.Problem;
        var tiers = current.Value.Settings.Tiers?.ToList() ?? [];
        foreach (var tier in imported)
            if (tiers.Find(one => one.Id == tier.Id) is { } known)
                known.StripeProducts = [.. known.StripeProducts.Union(tier.StripeProducts)];
            else
                tiers.Add(tier);
        return await ChangeAsync(new { tiers }, current.Value.Version);
    }

    private async Task<Problem?> TrySaveAsync(IFormCollection form)
    {
        var basis = await api.Settings.FindVersionAsync(SettingsForm.ReadVersion(form));
        if (!basis.Ok)
            return basis.Problem;
        var (tiers, id) = (basis.Value.Settings.Tiers?.ToList() ?? [], form.GetText("edited"));
        var at = tiers.FindIndex(tier => tier.Id == id);
        if (at >= 0)
            tiers.RemoveAt(at);
        if (form.ContainsKey("delete"))
            return await RequireAsync(overview => !overview.Tiers.ContainsKey(id), "members.tierInUse")
                ?? await ChangeAsync(new { tiers }, basis.Value.Version);
        if (Read(form, id == "" ? form.GetText("id") : id) is not { } edited)
            return new(text["members.badPrice"]);
        tiers.Insert(at < 0 ? tiers.Count : at, edited);
        return await ChangeAsync(new { tiers }, basis.Value.Version);
    }

    private static TierOptions? Read(IFormCollection form, string id)
    {
        var currency = form.GetText("currency").ToUpperInvariant();
        var (monthly, yearly) = (Money.Parse(form["monthly"], currency), Money.Parse(form["yearly"], currency));
        if ((monthly is null && form.GetText("monthly") != "") || (yearly is null && form.GetText("yearly") != ""))
            return null;
        return new()
        {
            Id = id,
            Name = form.GetText("name"),
            Description = form.GetText("description") is { Length: > 0 } description ? description : null,
            Currency = currency == "" ? null : currency,
            MonthlyPrice = monthly?.Amount,
            YearlyPrice = yearly?.Amount,
            StripeProducts = [.. form.GetList("products") ?? []],
        };
    }

    private async Task<Problem?> RequireAsync(Func<MemberOverview, bool> holds, string otherwise)
    {
        var overview = await members.ReadOverviewAsync();
        return overview.Ok && !holds(overview.Value)
            ? new(text[otherwise], StatusCodes.Status409Conflict)
            : overview.Problem;
    }

    private async Task<Problem?> ChangeAsync(object fields, int version)
    {
        var patch = JsonSerializer.SerializeToNode(fields, JsonDefaults.Options)!.AsObject();
        if ((await api.Settings.ChangeAsync(patch, version)).Problem is { } problem)
            return SettingsForm.Translate(problem, text);
        await audit.RecordAsync(
            actor,
            "settings.changed",
            string.Join(", ", patch.Select(entry => entry.Key)),
            "/newsroom/settings/history"
        );
        return null;
    }
}
