using System.Security.Cryptography;
using Broadsheet.Hosting;
using Broadsheet.Mail;
using Xunit;

namespace Broadsheet.Tests.Unit.Mail;

public sealed class DkimKeyTests
{
    private static readonly RSA Key = RSA.Create(2048);

    [Fact]
    public void Both_forms_of_OpenSSL_are_read_as_PEM_and_as_one_line()
    {
        string[] forms =
        [
            Key.ExportPkcs8PrivateKeyPem(),
            Key.ExportRSAPrivateKeyPem().ReplaceLineEndings("\r\n") + "\r\n",
            Convert.ToBase64String(Key.ExportPkcs8PrivateKey()),
            Convert.ToBase64String(Key.ExportRSAPrivateKey()) + "\n",
        ];
        var publicKey = Convert.ToBase64String(Key.ExportSubjectPublicKeyInfo());
        Assert.All(forms, form => Assert.Equal(publicKey, DkimKey.Parse(form, "news").PublicKey));
    }

    [Fact]
    public void Anything_but_a_private_RSA_key_of_1024_bits_or_more_ends_the_start_without_being_quoted()
    {
        using var curve = ECDsa.Create();
        using var weak = RSA.Create(512);
        string[] texts =
        [
            "/etc/dkim.pem",
            Key.ExportSubjectPublicKeyInfoPem(),
            Key.ExportEncryptedPkcs8PrivateKeyPem(
                "x",
                new(PbeEncryptionAlgorithm.Aes128Cbc, HashAlgorithmName.SHA256, 1)
            ),
            Convert.ToBase64String(Key.ExportPkcs8PrivateKey())[..400],
            curve.ExportPkcs8PrivateKeyPem(),
            weak.ExportPkcs8PrivateKeyPem(),
        ];
        Assert.All(texts, text =>
            Assert.DoesNotContain(text, Assert.Throws<StartException>(() => DkimKey.Parse(text, "news")).Message)
        );
    }
}
