using Broadsheet.Mail;
using Xunit;

namespace Broadsheet.Tests.Unit.Mail;

public sealed class EmailAddressTests
{
    [Theory]
    [InlineData(" Ada@Example.ORG\n", "Ada@example.org")]
    [InlineData("o'brien+news@example.org", "o'brien+news@example.org")]
    [InlineData("a.b-c_d=e/f@mail.example.co.uk", "a.b-c_d=e/f@mail.example.co.uk")]
    [InlineData("1@163.com", "1@163.com")]
    [InlineData("ada@localhost.example", "ada@localhost.example")]
    [InlineData("ada@192.0.2.1.example", "ada@192.0.2.1.example")]
    [InlineData("ada@bücher.example", "ada@xn--bcher-kva.example")]
    [InlineData("jörg@example.org", "jörg@example.org")]
    public void An_address_is_accepted_with_its_domain_normalised(string typed, string expected) =>
        Assert.Equal(expected, EmailAddress.Parse(typed));

    [Theory]
    [InlineData(null)]
    [InlineData("ada")]
    [InlineData("@example.org")]
    [InlineData("ada@")]
    [InlineData("ada@localhost")]
    [InlineData("ada@example.org.")]
    [InlineData("ada@example..org")]
    [InlineData("ada@192.0.2.1")]
    [InlineData("ada@[192.0.2.1]")]
    [InlineData("ada@bo@example.org")]
    [InlineData("ada@example.org,bo@example.org")]
    [InlineData("Ada <ada@example.org>")]
    [InlineData("\"ada\"@example.org")]
    [InlineData("ada(note)@example.org")]
    [InlineData("a da@example.org")]
    [InlineData("ada\r\nBcc@example.org")]
    public void Anything_but_one_bare_address_is_rejected(string? typed) => Assert.Null(EmailAddress.Parse(typed));

    [Fact]
    public void An_address_may_have_254_characters()
    {
        var label = new string('a', 60);
        var longest = $"{label}@{label}.{label}.{label}.abcdef.org";
        Assert.Equal(254, EmailAddress.Parse(longest)?.Length);
        Assert.Null(EmailAddress.Parse("a" + longest));
    }
}
