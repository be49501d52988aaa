using Broadsheet.Hosting.Disk;
using MimeKit;

namespace Broadsheet.Mail;

/// <summary>Keeps the newest mail of a site without a relay, as <c>.eml</c> files in the data folder.</summary>
public sealed class MailFolder(DataFolder data)
{
    /// <summary>The number of messages that are kept.</summary>
    public const int MaxFiles = 200;

    private const string FolderName = "mail";

    /// <summary>The messages, newest first.</summary>
    public IEnumerable<StoredMail> List() => ListPaths().Select(Read).OfType<StoredMail>();

    /// <summary>A message by the name of its file; null if there is none.</summary>
    public StoredMail? Find(string name) =>
        ListPaths().FirstOrDefault(path => Path.GetFileName(path) == name) is { } found ? Read(found) : null;

    /// <summary>Deletes the messages that have words or an address which must be erased.</summary>
    public void Remove(Func<StoredMail, bool> isErased)
    {
        foreach (var path in ListPaths().Where(path => Read(path) is { } mail && isErased(mail)))
            File.Delete(path);
    }

    internal async Task WriteAsync(MimeMessage message)
    {
        var path = Path.Combine(data.GetFolderPath(FolderName), $"{Guid.CreateVersion7(message.Date):N}.eml");
        await message.WriteToAsync(path + ".part");
        File.Move(path + ".part", path);
        foreach (var old in ListPaths().Skip(MaxFiles))
            File.Delete(old);
    }

    private static StoredMail? Read(string path)
    {
        try
        {
            using var message = MimeMessage.Load(path);
            var to = message.To.Mailboxes.FirstOrDefault()?.GetAddress(idnEncode: true) ?? "";
            var name = Path.GetFileName(path);
            return new(name, to, message.Subject ?? "", message.Date, message.TextBody ?? "", message.HtmlBody);
        }
        // A newer message has just pushed it out, or somebody has put another file here.
        catch (Exception exception) when (exception is FileNotFoundException or FormatException)
        {
            return null;
        }
    }

    private List<string> ListPaths() =>
        data.HasFolder(FolderName)
            ?
            [
                .. Directory
                    .EnumerateFiles(data.GetFilePath(FolderName), "*.eml")
                    .OrderDescending(StringComparer.Ordinal),
            ]
            : [];
}
