namespace Broadsheet.Ingestion.Intake.Acceptances;

/// <summary>Progress of an article through the services.</summary>
internal sealed record ReceiptState
{
    public required string Id { get; init; }

    /// <summary>
    /// The article that has this one as a copy, and whose progress is shown instead. Null if it is an article of its
    /// own.
    /// </summary>
    public string? PartOf { get; init; }

    /// <summary>Time at which its newest copy was accepted.</summary>
    public DateTimeOffset? Received { get; init; }

    /// <summary>Fingerprint of the newest copy.</summary>
    public string? Fingerprint { get; init; }

    /// <summary>The version that Storage holds; 0 before the first.</summary>
    public int Version { get; init; }

    /// <summary>Time at which Storage stored that version.</summary>
    public DateTimeOffset? Stored { get; init; }

    /// <summary>Address of the page below the site.</summary>
    public string? Path { get; init; }

    /// <summary>The newest version that search finds, and the time at which it first did.</summary>
    public ReceiptStep Indexed { get; init; } = ReceiptStep.None;

    /// <summary>The newest version that the pages show, and the time at which they first did.</summary>
    public ReceiptStep Visible { get; init; } = ReceiptStep.None;

    /// <summary>
    /// Completes a receipt that has expired. Its version was found and shown by the one time that it keeps, and its
    /// permanent link leads to the page.
    /// </summary>
    public ReceiptState FillExpired(ReceiptStep expired) =>
        this with
        {
            Path = Path ?? "/articles/" + Id,
            Indexed = Indexed.Version >= expired.Version ? Indexed : expired,
            Visible = Visible.Version >= expired.Version ? Visible : expired,
        };
}
