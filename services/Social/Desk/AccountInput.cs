using Broadsheet.Contracts;
using Broadsheet.Hosting.Outside;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;
using Broadsheet.Social.Accounts;
using Broadsheet.Social.Networks;

namespace Broadsheet.Social.Desk;

/// <summary>Checks and reads what an administrator has entered for an account.</summary>
internal static class AccountInput
{
    private const int MaxLength = 500;

    public static Problem? Check(SocialAccountOrder order, SocialAccount? known, SiteOptions site)
    {
        if (order.Mode is { } mode && !Enum.IsDefined(mode))
            return new("mode: give Chosen, Breaking or All.");
        if (order.Language is not null && !SocialAccount.HasEdition(order.Language, site))
            return new Problem("language: give that of an edition, or none for all editions.")
                .WithCode("unknownChoice")
                .At("language");
        if (order.Mirror is not null && !site.MirrorsByHost().ContainsKey(order.Mirror))
            return new Problem("mirror: give the host of one of the site's mirrors, or none for the main URL.")
                .WithCode("unknownChoice")
                .At("mirror");
        if (order.Sections?.Any(path => path is null || Slug.Create(path) == "") == true)
            return new Problem("sections: give paths such as news/local.").WithCode("sections").At("sections");
        // Telegram's token becomes a part of a URL's path.
        var token = order.Token?.Trim() ?? "";
        if (
            token.Length > MaxLength
            || !token.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is ':' or '_' or '-')
        )
            return new Problem(
                "token: copy only the token or app password. It has letters, digits, colons, hyphens and underscores."
            )
                .WithCode("social.token")
                .At("token");
        if (known is null)
            return CheckNew(order);
        var keepsIdentity = (order.Network ?? known.Network) == known.Network && order is { Server: null, Name: null };
        return keepsIdentity
            ? null
            : new("The network, server and name cannot change. Leave them out, or connect another account.");
    }

    /// <summary>A failed check, at the field that can remove its cause.</summary>
    public static Problem Explain(NetworkException failure)
    {
        var problem = new Problem(failure.Message, StatusCodes.Status422UnprocessableEntity).WithCode(
            "social.failed",
            ("reason", failure.Message)
        );
        return failure switch
        {
            { Status: 403 } => problem.At("token") with { Arguments = Add("right") },
            { Status: 401 } => problem.At("token") with { Arguments = Add("token") },
            { Status: 400 } => problem.At("name") with { Arguments = Add("name") },
            _ => problem.At("server") with { Arguments = Add("server") },
        };

        Dictionary<string, object?> Add(string cause) => new(problem.Arguments!) { ["cause"] = cause };
    }

    public static NetworkLogin CreateLogin(SocialAccountOrder order)
    {
        var name = order.Name?.Trim() ?? "";
        var user = order.Network == SocialNetwork.Telegram ? TelegramClient.ParseChannel(name) : name.TrimStart('@');
        return new(ReadServer(order)!, user, order.Token!.Trim());
    }

    public static string? ReadSections(SocialAccountOrder order) =>
        order.Sections is [_, ..] paths
            ? string.Join(
                ' ',
                paths.Select(path => SectionLimit.ToPath(path.Split('/', StringSplitOptions.RemoveEmptyEntries)))
            )
            : null;

    private static Problem? CheckNew(SocialAccountOrder order)
    {
        if (order.Network is not { } network || !Enum.IsDefined(network))
            return new("network: give Telegram, Mastodon or Bluesky.");
        if (ReadServer(order) is null)
            return new Problem("server: give an HTTPS URL such as https://mastodon.example.")
                .WithCode("httpsUrl")
                .At("server");
        if (network != SocialNetwork.Mastodon && order.Name?.Trim() is not { Length: > 0 and <= MaxLength })
            return new Problem("name: give the channel or the handle.").WithCode("required").At("name");
        return string.IsNullOrWhiteSpace(order.Token)
            ? new Problem("token: give the token or app password.").WithCode("required").At("token")
            : null;
    }

    private static string? ReadServer(SocialAccountOrder order)
    {
        var typed = order.Server?.Trim() ?? "";
        if (typed == "")
            return order.Network switch
            {
                SocialNetwork.Telegram => "https://api.telegram.org",
                SocialNetwork.Bluesky => "https://bsky.social",
                _ => null,
            };
        if (!typed.Contains("://", StringComparison.Ordinal))
            typed = "https://" + typed;
        if (!Uri.TryCreate(typed, UriKind.Absolute, out var url) || url.UserInfo != "")
            return null;
        var isSafe =
            url.Scheme == Uri.UriSchemeHttps || (url.Scheme == Uri.UriSchemeHttp && !PrivateNetworks.IsPublicHost(url));
        return isSafe ? url.GetLeftPart(UriPartial.Authority) : null;
    }
}
