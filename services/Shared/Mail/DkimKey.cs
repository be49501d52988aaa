using System.Security.Cryptography;
using Broadsheet.Hosting;
using MimeKit;
using MimeKit.Cryptography;
using Org.BouncyCastle.Crypto;
using Org.BouncyCastle.Security;

namespace Broadsheet.Mail;

/// <summary>The key that signs the site's mail (RFC 6376).</summary>
public sealed class DkimKey
{
    private const int LeastBits = 1024;

    // RFC 8058 requires that both headers for unsubscribing are signed. Date and Message-ID are not, because Amazon SES
    // replaces them.
    private static readonly string[] SignedHeaders =
    [
        "From",
        "To",
        "Subject",
        "Reply-To",
        "MIME-Version",
        "Content-Type",
        "List-Unsubscribe",
        "List-Unsubscribe-Post",
    ];

    private readonly RSA rsa;
    private readonly AsymmetricKeyParameter parameters;

    private DkimKey(RSA rsa, string selector)
    {
        (this.rsa, Selector) = (rsa, selector);
        parameters = PrivateKeyFactory.CreateKey(rsa.ExportPkcs8PrivateKey());
    }

    /// <summary>Name of the key in DNS, before <c>._domainkey</c>.</summary>
    public string Selector { get; }

    /// <summary>The value of <c>p=</c> in the key's DNS record.</summary>
    public string PublicKey => Convert.ToBase64String(rsa.ExportSubjectPublicKeyInfo());

    /// <exception cref="StartException">The text is no private RSA key.</exception>
    internal static DkimKey Parse(string text, string selector)
    {
        var rsa = RSA.Create();
        try
        {
            var bytes = Convert.FromBase64String(PemEncoding.TryFind(text, out var pem) ? text[pem.Base64Data] : text);
            // OpenSSL writes either form, depending on its version and options.
            try
            {
                rsa.ImportPkcs8PrivateKey(bytes, out _);
            }
            catch (CryptographicException)
            {
                rsa.ImportRSAPrivateKey(bytes, out _);
            }
            return rsa.KeySize >= LeastBits ? new(rsa, selector) : throw new CryptographicException();
        }
        catch (Exception exception) when (exception is FormatException or CryptographicException)
        {
            rsa.Dispose();
            throw new StartException(
                "Mail__DkimKey must be a private RSA key of at least 1024 bits, without a passphrase. Create one with: "
                    + "openssl genrsa 2048 | grep -v -e --- | tr -d '\\n'"
            );
        }
    }

    internal void Sign(MimeMessage message, string domain) =>
        new Signer(this, domain)
        {
            HeaderCanonicalizationAlgorithm = DkimCanonicalizationAlgorithm.Relaxed,
            BodyCanonicalizationAlgorithm = DkimCanonicalizationAlgorithm.Relaxed,
        }.Sign(message, SignedHeaders);

    // MimeKit's managed RSA would take most of a message's CPU time.
    private sealed class Signer(DkimKey key, string domain) : DkimSigner(key.parameters, domain, key.Selector)
    {
        protected override ISigner CreateSigningContext() => new PlatformSigner(key.rsa);
    }

    private sealed class PlatformSigner(RSA rsa) : ISigner
    {
        private readonly List<byte> headers = [];

        public string AlgorithmName => "SHA-256withRSA";

        public void Init(bool forSigning, ICipherParameters parameters) => Reset();

        public void Reset() => headers.Clear();

        public void Update(byte input) => headers.Add(input);

        public void BlockUpdate(byte[] input, int inOff, int inLen) => BlockUpdate(input.AsSpan(inOff, inLen));

        public void BlockUpdate(ReadOnlySpan<byte> input) => headers.AddRange(input);

        public int GetMaxSignatureSize() => rsa.GetMaxOutputSize();

        public byte[] GenerateSignature() =>
            rsa.SignData([.. headers], HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);

        public bool VerifySignature(byte[] signature) => throw new NotSupportedException();
    }
}
