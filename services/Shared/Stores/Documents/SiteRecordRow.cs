using Broadsheet.Contracts;

namespace Broadsheet.Stores.Documents;

/// <summary>A <see cref="SiteRecord"/> as it is stored.</summary>
public sealed record SiteRecordRow : ExtensibleRecord, IDocument
{
    public static readonly DocumentField<SiteRecordRow, string> ByKind = new(row => row.Kind);
    public static readonly DocumentField<SiteRecordRow, long> ByStamp = new(row => row.Stamp);
    public static readonly DocumentField<SiteRecordRow, string?> ByValue = new(row => row.Value);

    public static readonly DocumentSchema<SiteRecordRow> Schema = new("siteRecords", [ByStamp], [ByKind, ByStamp])
    {
        Holds = HeldData.Article | HeldData.Picture | HeldData.Person,
        RetentionReason = "Authors' pages are published content, which editors change or delete.",
        IsPermanent = true,
    };

    public required string Id { get; init; }

    public required string Kind { get; init; }

    public int Version { get; init; }

    public long Stamp { get; init; }

    public string? Value { get; init; }

    public DateTimeOffset ChangedAt { get; init; }

    public static SiteRecordRow Create(SiteRecord record) =>
        new()
        {
            Id = record.Id,
            Kind = record.Kind,
            Version = record.Version,
            Stamp = record.Stamp,
            Value = record.Json,
            ChangedAt = record.ChangedAt,
        };

    public SiteRecord ToRecord() =>
        new()
        {
            Kind = Kind,
            Key = Id[(Kind.Length + 1)..],
            Version = Version,
            Stamp = Stamp,
            Json = Value,
            ChangedAt = ChangedAt,
        };
}
