using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion.Exports;

/// <summary>The site's one record of exports, so that any process can show the progress of another.</summary>
internal sealed record LatestExport(SiteExportStatus Status) : ExtensibleRecord, IDocument
{
    public const string OnlyId = "site";

    public static readonly DocumentSchema<LatestExport> Schema = new("exports")
    {
        Holds = HeldData.None,
        IsBackedUp = false,
    };

    public string Id { get; init; } = OnlyId;
}
