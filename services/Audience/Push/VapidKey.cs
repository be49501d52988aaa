using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Push;

/// <summary>The key by which push services know the site (RFC 8292). Every subscription ends if it is lost.</summary>
internal sealed record VapidKey(string Id, string PublicKey, string PrivateKey) : ExtensibleRecord, IDocument
{
    public static readonly DocumentSchema<VapidKey> Schema = new("vapid") { Holds = HeldData.None };
}
