namespace Broadsheet.Social.Networks;

/// <summary>A picture to upload. Its key changes with the file and the alternative text.</summary>
internal sealed record PostPicture(string Key, byte[] Content, string MediaType, string? Alt)
{
    // Browsers quote the names of parts, and not every server reads them otherwise.
    public HttpContent CreateForm(string name, Dictionary<string, string> fields)
    {
        var form = new MultipartFormDataContent();
        foreach (var field in fields)
            form.Add(new StringContent(field.Value), $"\"{field.Key}\"");
        var file = CreateContent();
        file.Headers.TryAddWithoutValidation(
            "Content-Disposition",
            $"form-data; name=\"{name}\"; filename=\"{MediaType.Replace('/', '.')}\""
        );
        form.Add(file);
        return form;
    }

    public HttpContent CreateContent() => new ByteArrayContent(Content) { Headers = { ContentType = new(MediaType) } };
}
