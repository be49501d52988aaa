using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Newsroom.Mail.Dns;

/// <summary>A mechanism or a modifier of an SPF record, by the grammar of RFC 7208, section 12.</summary>
/// <param name="Name">Its name in lower case. That of a modifier ends in an equals sign.</param>
/// <param name="Domain">The domain that it names, which may have macros; empty if there is none.</param>
/// <param name="IsPass">Whether a sender that matches it is allowed.</param>
internal sealed partial record SpfTerm(string Name, string Domain, bool IsPass)
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant;
    private const string Macro = @"%\{[slodiphcrtv][0-9]*r?[-.+,/_=]*\}|%[%_-]";
    private const string MacroString = $"(?:{Macro}|[!-$&-~])*";
    private const string TopLabel = "(?![0-9]+\\.?$)[a-z0-9](?:[a-z0-9-]*[a-z0-9])?";

    /// <summary>Whether it counts towards the limit of section 4.6.4.</summary>
    public bool NeedsLookup => Name is "include" or "a" or "mx" or "ptr" or "exists" or "redirect=";

    /// <summary>Null if a receiver would take the text for a permanent error.</summary>
    public static SpfTerm? Parse(string text)
    {
        if (Modifier().Match(text) is { Success: true } modifier)
        {
            var term = new SpfTerm(
                modifier.Groups[1].Value.ToLowerInvariant(),
                modifier.Groups[2].Value,
                IsPass: false
            );
            return term.Name is "redirect=" or "exp=" && !DomainSpec().IsMatch(term.Domain) ? null : term;
        }
        var parts = Mechanism().Match(text).Groups;
        var name = parts["name"].Value.ToLowerInvariant();
        var value = parts["value"].Value;
        var lengths = parts["lengths"].Value;
        var hasValidDomain = !parts["value"].Success || DomainSpec().IsMatch(value);
        var isValid = name switch
        {
            "all" => !parts["value"].Success && lengths == "",
            "include" or "exists" => DomainSpec().IsMatch(value) && lengths == "",
            "ptr" => hasValidDomain && lengths == "",
            "a" or "mx" => hasValidDomain && DualLength().IsMatch(lengths),
            "ip4" => IsNetwork(value, lengths, AddressFamily.InterNetwork),
            "ip6" => IsNetwork(value, lengths, AddressFamily.InterNetworkV6),
            _ => false,
        };
        return isValid ? new(name, value, text[0] is not ('-' or '~' or '?')) : null;
    }

    private static bool IsNetwork(string value, string length, AddressFamily family)
    {
        if (!IPAddress.TryParse(value, out var address) || address.AddressFamily != family)
            return false;
        // .NET also reads 1.2.3 and octal numbers as addresses.
        if (family == AddressFamily.InterNetwork)
            return address.ToString() == value
                && DualLength().IsMatch(length)
                && !length.Contains("//", StringComparison.Ordinal);
        return length == "" || DualLength().IsMatch("/" + length);
    }

    [GeneratedRegex($@"^([a-z][a-z0-9_.-]*=)({MacroString})\z", Options, RegexTimeout.Milliseconds)]
    private static partial Regex Modifier();

    [GeneratedRegex(
        @"^[-+~?]?(?<name>[a-z0-9]+)(?::(?<value>.*?))?(?<lengths>(?:/[0-9]+)?(?://[0-9]+)?)\z",
        Options,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Mechanism();

    [GeneratedRegex($@"^{MacroString}(?:\.{TopLabel}\.?|{Macro})\z", Options, RegexTimeout.Milliseconds)]
    private static partial Regex DomainSpec();

    [GeneratedRegex(
        @"^(/([12]?[0-9]|3[0-2]))?(//([1-9]?[0-9]|1[01][0-9]|12[0-8]))?\z",
        Options,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex DualLength();
}
