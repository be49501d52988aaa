using System.Globalization;
using System.Text.RegularExpressions;
using Broadsheet.Hosting;

namespace Broadsheet.Admin.Status;

/// <summary>The settings of this process, by name, with secrets replaced.</summary>
internal static partial class SettingsDump
{
    private const string Hidden = "(hidden)";

    private static readonly string[] Sections =
    [
        "Site",
        .. ServiceOptions.Names.Select(CultureInfo.InvariantCulture.TextInfo.ToTitleCase),
        "Gateway",
        "Syndication",
        "Services",
        "ConnectionStrings",
        "Backup",
        "Disk",
        "Data",
    ];

    public static IReadOnlyDictionary<string, string> Read(IConfiguration configuration) =>
        configuration
            .AsEnumerable()
            .Where(setting => setting.Value is not null && Sections.Contains(setting.Key.Split(':')[0]))
            .OrderBy(setting => setting.Key, StringComparer.Ordinal)
            .ToDictionary(
                setting => setting.Key,
                setting =>
                    SecretName.IsMatch(setting.Key) ? Hidden : UserInfo.Replace(setting.Value!, "://" + Hidden + "@")
            );

    [GeneratedRegex("key|token|secret|password|credential", RegexOptions.IgnoreCase, 100)]
    private static partial Regex SecretName { get; }

    // User and password of an address. A secret for S3 may contain slashes.
    [GeneratedRegex("(?<=s3)://.*@|://[^/@]*@", RegexOptions.IgnoreCase, 100)]
    private static partial Regex UserInfo { get; }
}
