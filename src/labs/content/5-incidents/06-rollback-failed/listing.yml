chapter: Services
