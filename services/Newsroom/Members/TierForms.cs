using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Clients.Audience;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Localization;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Newsroom.Settings;
using Broadsheet.Site.Members;

namespace Broadsheet.Newsroom.Members;

/// <summary>The forms for tiers, accounts and donations. They are part of the site's settings.</summary>
internal sealed class TierForms(IngestionClient api, MemberClient members, AuditLog audit, Actor actor, UiText text)
{
    private const string SavedUrl = MembershipRoutes.Url + "/options?done=saved";

    public async Task<IResult> ShowAsync(string? id, IFormCollection? typed = null, Problem? problem = null)
    {
        var current = await api.Settings.ReadAsync();
        if (!current.Ok)
            return PageResults.Error(current.Problem);
        var tier = string.IsNullOrEmpty(id) ? new() : current.Value.Settings.Tiers?.FirstOrDefault(one => one.Id == id);
        return tier is null
            ? PageResults.Error(new(text["members.unknownTier"], StatusCodes.Status404NotFound))
            : PageResults.RenderForm<TierPage>(
                new
                {
                    tier,
                    typed,
                    current.Value.Version,
                },
                problem
            );
    }

    public async Task<IResult> SaveAsync(IFormCollection form) =>
        await TrySaveAsync(form) is { } problem
            ? await ShowAsync(form.GetText("edited"), form, problem)
            : Results.Redirect(SavedUrl);

    public async Task<IResult> SaveOptionsAsync(IFormCollection form)
    {
        var currency = form.GetText("donationCurrency").ToUpperInvariant();
        var problem =
            currency == ""
                ? null
                : (await RequireAsync(overview => overview.HasStripe, "members.needsStripe"))?.At("donationCurrency");
        // Null leaves a setting alone, as a form without these fields should.
        var tax = (string?)form["tax"];
        bool? promotionCodes = tax is null ? null : form.ContainsKey("promotionCodes");
        problem ??= await ChangeAsync(
            new
            {
                Accounts = form.ContainsKey("accounts"),
                DonationCurrency = currency,
                promotionCodes,
                tax,
            },
            version: 0
        );
        return problem is null
            ? Results.Redirect(SavedUrl)
            : PageResults.RenderForm<MemberOptionsPage>(new { Typed = form }, problem);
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

    public Task<Problem?> AddProductAsync(string tier, string product) =>
        MergeAsync([new() { Id = tier, StripeProducts = [product] }]);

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
                ?? (form.ContainsKey("confirmed") ? null : await WarnAsync(new { tiers }))
                ?? await ChangeAsync(new { tiers }, basis.Value.Version);
        if (id == "")
            id = form.GetText("id") is { Length: > 0 } given ? given : Identifiers.Create(form.GetText("name"));
        var edited = Read(form, id);
        if (!edited.Ok)
            return edited.Problem;
        tiers.Insert(at < 0 ? tiers.Count : at, edited.Value);
        return await ChangeAsync(new { tiers }, basis.Value.Version);
    }

    private static JsonObject ToPatch(object fields) =>
        JsonSerializer.SerializeToNode(fields, JsonDefaults.Options)!.AsObject();

    private async Task<Problem?> WarnAsync(object fields)
    {
        var preview = await api.Settings.PreviewAsync(ToPatch(fields), "/");
        if ((preview.Value?.Findings?.Select(text.Catalog.Translate) ?? preview.Value?.Warnings) is not { } warnings)
            return preview.Problem;
        return new($"{string.Join(' ', warnings)} {text["members.confirmDelete"]}", StatusCodes.Status409Conflict);
    }

    private Problem? CheckPrice(string typed, TypedAmount amount)
    {
        if (typed == "" || amount.Value is not null)
            return null;
        var readings = string.Join(" / ", amount.Readings.Select(reading => reading.FormatNumber()));
        return new(
            readings == ""
                ? text["members.badPrice"]
                : text["members.unclearPrice", ("price", typed), ("examples", readings)]
        );
    }

    private Result<TierOptions> Read(IFormCollection form, string id)
    {
        var currency = form.GetText("currency").ToUpperInvariant();
        var monthly = TypedAmount.Read(form["monthly"], currency);
        var yearly = TypedAmount.Read(form["yearly"], currency);
        var problem = CheckPrice(form.GetText("monthly"), monthly)?.At("monthly")
            ?? CheckPrice(form.GetText("yearly"), yearly)?.At("yearly");
        if (problem is not null)
            return problem;
        var hasTrial = int.TryParse(form["trial"], CultureInfo.InvariantCulture, out var trialDays);
        if (!hasTrial && form.GetText("trial") != "")
            return new Problem(text["members.badTrial"]).At("trial");
        var benefits = form["benefits"]
            .ToString()
            .Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        return new TierOptions
        {
            Id = id,
            Name = form.GetText("name"),
            Description = form.GetText("description") is { Length: > 0 } description ? description : null,
            Currency = currency == "" ? null : currency,
            MonthlyPrice = monthly.Value?.Amount,
            YearlyPrice = yearly.Value?.Amount,
            TrialDays = hasTrial ? trialDays : null,
            Benefits = benefits is [] ? null : [.. benefits],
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
        var patch = ToPatch(fields);
        if ((await api.Settings.ChangeAsync(patch, version)).Problem is { } problem)
            return SettingsForm.ExplainConflict(problem, text);
        await audit.RecordAsync(
            actor,
            "settings.changed",
            string.Join(", ", patch.Select(entry => entry.Key)),
            "/newsroom/settings/history"
        );
        return null;
    }
}
