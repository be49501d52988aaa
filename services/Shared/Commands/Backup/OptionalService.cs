namespace Broadsheet.Commands.Backup;

/// <summary>A service that a distributed site may lack, although a backup has its data.</summary>
/// <param name="Name">Its name, as in <c>Services__NAME</c>.</param>
/// <param name="Data">Its data, for messages.</param>
internal sealed record OptionalService(string Name, string Data)
{
    public static OptionalService Audience { get; } = new("Audience", "readers and sendings");

    public static IReadOnlyList<OptionalService> All { get; } =
    [new("Newsroom", "people, drafts and the audit log"), Audience];

    /// <summary>Its name in a sentence.</summary>
    public string Noun => Name.ToLowerInvariant();

    public bool Stores(string part) => part.StartsWith(Noun + "-", StringComparison.Ordinal);
}
