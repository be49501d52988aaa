using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Publication.Settings;

/// <summary>A version of the settings in their history.</summary>
/// <param name="Id">The version, so written that ids sort as numbers.</param>
/// <param name="Version">Number of the version.</param>
/// <param name="ChangedAt">Time at which it was saved; null for version 1.</param>
/// <param name="Json">The <see cref="Site.StoredSettings"/> without the pictures' bytes.</param>
internal sealed record EarlierSettings(string Id, int Version, DateTimeOffset? ChangedAt, string Json)
    : ExtensibleRecord,
        IDocument
{
    public static readonly DocumentSchema<EarlierSettings> Schema = new("settingsVersions")
    {
        Holds = HeldData.Person,
        RetentionReason = "The names of those who changed settings are part of the editorial record.",
        IsPermanent = true,
    };

    public static string ToId(int version) => version.ToString("D10", CultureInfo.InvariantCulture);
}
