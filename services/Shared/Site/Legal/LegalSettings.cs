using System.ComponentModel.DataAnnotations;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;

namespace Broadsheet.Site.Legal;

/// <summary>The legal pages as an administrator has chosen them.</summary>
/// <remarks><see cref="LegalPages"/> has their URLs.</remarks>
public sealed record LegalSettings : IValidatableObject
{
    public static ModuleSettings<LegalSettings> Record { get; } = new("legal");

    /// <summary>The pages of the main edition, which also serve every edition that lacks its own.</summary>
    public LegalDetails Main { get; init; } = new();

    /// <summary>The pages of the other editions, by language.</summary>
    public IReadOnlyDictionary<string, LegalDetails> Editions { get; init; } = new Dictionary<string, LegalDetails>();

    /// <summary>Whether readers must accept the terms before they pay.</summary>
    public bool RequiresConsent { get; init; }

    /// <summary>An edition's own choices, without the fallback.</summary>
    public LegalDetails GetEdition(string language) =>
        Editions.FirstOrDefault(edition => edition.Key.Equals(language, StringComparison.OrdinalIgnoreCase)).Value
        ?? new();

    public bool HasPage(string id) =>
        Editions
            .Values.Append(Main)
            .Any(details => details.Imprint == id || details.Privacy == id || details.Terms == id);

    public LegalSettings ReplacePage(string oldId, string newId) =>
        this with
        {
            Main = Main.ReplacePage(oldId, newId),
            Editions = Editions.ToDictionary(
                edition => edition.Key,
                edition => edition.Value.ReplacePage(oldId, newId)
            ),
        };

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        var remedy =
            "give each page as the id of a static page, a path or an https: URL, "
            + $"and at most {LegalDetails.MaxLength} characters in each field.";
        if (!Main.IsValid())
            yield return new ProblemResult(
                new Problem("main: " + remedy).WithCode("settings.legal", ("count", LegalDetails.MaxLength))
            );
        if (!Editions.Keys.All(SiteOptions.IsLanguageTag))
            yield return new("editions: name each by its language, like es or pt-PT.");
        if (Editions.Values.Any(details => details?.IsValid() != true))
            yield return new ProblemResult(
                new Problem("editions: " + remedy).WithCode("settings.legal", ("count", LegalDetails.MaxLength))
            );
        if (RequiresConsent && string.IsNullOrWhiteSpace(Main.Terms))
            yield return new("requiresConsent: set main.terms first.");
    }
}
