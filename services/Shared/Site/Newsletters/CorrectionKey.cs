using System.Security.Cryptography;
using System.Text;
using Broadsheet.Contracts;

namespace Broadsheet.Site.Newsletters;

/// <summary>Tells the corrections of one article apart.</summary>
public static class CorrectionKey
{
    public const string Withdrawn = "withdrawn";
    public const int FingerprintLength = 8;

    public static string ForNote(ArticleNote note) => $"{note.Kind} {note.Text}";

    /// <summary>Names a key without its words. The ids of stored corrections end with it.</summary>
    public static string GetFingerprint(string key, bool isPush = false) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{key} {isPush}")))[..FingerprintLength];
}
