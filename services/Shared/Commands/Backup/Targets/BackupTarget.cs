using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.S3;

namespace Broadsheet.Commands.Backup.Targets;

/// <summary>Chooses the target by its location: a folder, or <c>s3://bucket/prefix</c>.</summary>
internal static partial class BackupTarget
{
    /// <summary>Opens a target without reading or writing it.</summary>
    /// <exception cref="CommandException">The location is not valid, or S3 lacks a variable.</exception>
    public static IBackupTarget Open(string location) =>
        ParseS3(location) is { } settings ? OpenS3(settings) : new FolderTarget(location);

    /// <summary>The settings of an S3 location, or null for a folder.</summary>
    /// <exception cref="CommandException">The location is not valid, or S3 lacks a variable.</exception>
    public static S3Settings? ParseS3(string location)
    {
        if (!string.IsNullOrWhiteSpace(location) && !UrlScheme().IsMatch(location))
            return null;
        // The message does not repeat the location, because a URL may hold a password.
        return S3Url().Match(location) is { Success: true } url && !location.Contains("/.", StringComparison.Ordinal)
            ? ReadSettings(url.Groups["bucket"].Value, url.Groups["prefix"].Value.Trim('/'))
            : throw new CommandException(
                "A backup's target must be a folder or s3://bucket/prefix, with letters, digits and . _ - in its names."
            );
    }

    private static S3Settings ReadSettings(string bucket, string prefix)
    {
        try
        {
            return new S3Settings(bucket, prefix);
        }
        catch (S3Exception exception)
        {
            throw new CommandException(exception.Message);
        }
    }

    // A method of its own, so that the AWS SDK is loaded only when it is used.
    private static S3Target OpenS3(S3Settings settings) => new(settings);

    // Shells and scripts often reduce the two slashes to one. A single letter is a Windows drive.
    [GeneratedRegex(@"^[A-Za-z][A-Za-z0-9+.-]+:[/\\]|..://", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex UrlScheme();

    [GeneratedRegex(
        @"^s3://(?<bucket>[\w.-]+)(?<prefix>(/[\w.-]+)*/?)\z",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex S3Url();
}
