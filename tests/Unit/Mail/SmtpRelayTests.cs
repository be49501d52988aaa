using Broadsheet.Hosting;
using Broadsheet.Mail;
using MailKit.Security;
using Xunit;

namespace Broadsheet.Tests.Unit.Mail;

public sealed class SmtpRelayTests
{
    [Theory]
    [InlineData("smtp://relay.example", "relay.example", 587, SecureSocketOptions.StartTls)]
    [InlineData(" smtp://relay.example:2525/ ", "relay.example", 2525, SecureSocketOptions.StartTls)]
    [InlineData("smtps://relay.example", "relay.example", 465, SecureSocketOptions.SslOnConnect)]
    [InlineData("smtp://relay?tls=off", "relay", 25, SecureSocketOptions.None)]
    [InlineData("smtp://[::1]:1025?tls=off", "::1", 1025, SecureSocketOptions.None)]
    public void The_scheme_chooses_TLS_and_the_usual_port(
        string text,
        string host,
        int port,
        SecureSocketOptions tls
    ) => Assert.Equal(new(host, port, tls, null), SmtpRelay.Parse(text));

    [Fact]
    public void The_user_and_the_password_are_percent_decoded()
    {
        var credential = SmtpRelay.Parse("smtp://desk%40example.org:a%2Fb:c+d%25@relay.example")!.Credential!;
        Assert.Equal(("desk@example.org", "a/b:c+d%"), (credential.UserName, credential.Password));
    }

    [Theory]
    [InlineData(null)]
    [InlineData(" ")]
    public void An_empty_setting_means_no_relay(string? text) => Assert.Null(SmtpRelay.Parse(text));

    [Theory]
    [InlineData("relay.example:587")]
    [InlineData("https://desk:hunter2@relay.example")]
    [InlineData("smtp://hunter2@relay.example")]
    [InlineData("smtp://desk:hunter2/x@relay.example")]
    [InlineData("smtp://desk:12#hunter2@relay.example")]
    [InlineData("smtp://desk:hunter2@relay.example?tls=no")]
    [InlineData("smtps://desk:hunter2@relay.example?tls=off")]
    [InlineData("smtp://desk:hunter2@relay.example:99999")]
    public void Another_form_ends_the_start_without_quoting_the_password(string text) =>
        Assert.DoesNotContain("hunter2", Assert.Throws<StartException>(() => SmtpRelay.Parse(text)).Message);
}
