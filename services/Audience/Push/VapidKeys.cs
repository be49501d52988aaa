using System.Buffers.Text;
using System.Security.Cryptography;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Push;

/// <summary>
/// Creates the site's key when it is first needed. It is read each time, since a restore replaces it.
/// </summary>
internal sealed class VapidKeys(DocumentCollection<VapidKey> keys)
{
    private const string Id = "site";

    // SEC 1, section 2.3.3.
    private const byte UncompressedPoint = 4;

    public async Task<VapidKey> GetAsync() =>
        await keys.FindAsync(Id, default) ?? (await keys.UpsertAsync(Id, known => known ?? Create(), default))!;

    /// <summary>Whether a text is a point of the curve P-256 in Base64url, as browsers give their keys.</summary>
    public static bool IsPublicKey(string text)
    {
        if (
            !Base64Url.IsValid(text)
            || Base64Url.DecodeFromChars(text) is not ([UncompressedPoint, ..] and { Length: 65 } point)
        )
            return false;
        try
        {
            var coordinates = new ECPoint { X = point[1..33], Y = point[33..] };
            ECDiffieHellman
                .Create(new ECParameters { Curve = ECCurve.NamedCurves.nistP256, Q = coordinates })
                .Dispose();
            return true;
        }
        catch (CryptographicException)
        {
            return false;
        }
    }

    private static VapidKey Create()
    {
        using var pair = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var key = pair.ExportParameters(includePrivateParameters: true);
        return new(
            Id,
            Base64Url.EncodeToString([UncompressedPoint, .. key.Q.X!, .. key.Q.Y!]),
            Base64Url.EncodeToString(key.D)
        );
    }
}
