namespace Broadsheet.Content.Pictures;

/// <summary>Registers the import of pictures.</summary>
public static class PictureRegistration
{
    /// <summary>Adds the importers. The host registers the <see cref="ISourceNotes"/>.</summary>
    public static void AddPictureImport(this WebApplicationBuilder builder)
    {
        builder.Services.AddOptions<PictureOptions>().BindConfiguration("Ingestion:Pictures");
        builder
            .Services.AddSingleton<PictureImporter>()
            .AddSingleton<CaptionImporter>()
            .AddSingleton<AudioSizeFinder>()
            .AddSingleton<PictureAttacher>();
    }
}
