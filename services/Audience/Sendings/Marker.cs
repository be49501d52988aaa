using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Sendings;

/// <summary>A fact about this installation. It is in no backup, so a restored site starts without.</summary>
internal sealed record Marker(string Id, string Value, DateTimeOffset Time) : ExtensibleRecord, IDocument
{
    public static readonly DocumentSchema<Marker> Schema = new("markers") { Holds = HeldData.None, IsBackedUp = false };
}
