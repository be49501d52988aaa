using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.People;

/// <summary>A key of ASP.NET Core Data Protection. It only protects sign-ins that are under way.</summary>
public sealed record KeyRingEntry(string Id, string Xml) : ExtensibleRecord, IDocument
{
    internal static readonly DocumentSchema<KeyRingEntry> Schema = new("keyring")
    {
        Holds = HeldData.None,
        IsBackedUp = false,
    };
}
