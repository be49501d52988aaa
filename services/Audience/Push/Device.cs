using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Push;

/// <summary>A browser that gets notifications.</summary>
/// <param name="Id">Hash of its endpoint.</param>
/// <param name="Endpoint">Its URL at a push service (RFC 8030).</param>
/// <param name="PublicKey">The key for which messages are encrypted (RFC 8291).</param>
/// <param name="Secret">The authentication secret of that encryption.</param>
/// <param name="Language">Language of its edition.</param>
/// <param name="WantsBreaking">Whether it gets breaking news.</param>
/// <param name="Sections">Paths of the sections whose stories it gets.</param>
/// <param name="Changed">Time of the reader's last choice.</param>
internal sealed record Device(
    string Id,
    string Endpoint,
    string PublicKey,
    string Secret,
    string Language,
    bool WantsBreaking,
    IReadOnlyList<string> Sections,
    DateTimeOffset Changed
) : ExtensibleRecord, IDocument
{
    public static readonly DocumentSchema<Device> Schema = new("devices")
    {
        Holds = HeldData.Person,
        RetentionReason = "A device belongs to no address or account. Its reader removes it in the browser.",
        Merge = (known, restored) => restored.Changed > known.Changed ? restored : known,
    };

    /// <summary>Number of the day, in the publication's zone, on which it last got a notification.</summary>
    public int Day { get; init; }

    /// <summary>The notifications of that day.</summary>
    public int Count { get; init; }

    /// <summary>Time of the marking of the newest breaking news that it has, or may have.</summary>
    public DateTimeOffset? LastAlert { get; init; }

    /// <summary>The host and port of its push service.</summary>
    public string GetService() => new Uri(Endpoint).Authority;

    public int CountOn(int day) => day == Day ? Count : 0;
}
